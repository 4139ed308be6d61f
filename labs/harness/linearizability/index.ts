/** Linearizability checkers for key/value stores and for arbitrary sequential models. */
export { checkStore } from './check-store.ts';
export { checkModel, type Model } from './check-model.ts';
export type {
  CheckOptions,
  ModelOperation,
  StoreCommand,
  StoreOperation,
  StoreValue,
  Verdict,
} from './history.ts';
