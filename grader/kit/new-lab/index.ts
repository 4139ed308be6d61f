/** `#kit/lab`: everything that the author of a new lab needs. See docs/instructors/add-a-lab.md. */
export { defineLab, type LabManifest } from './define-lab.ts';
export { defineKit, type KitOptions } from './define-kit.ts';
export { LabStory } from './lab-story.ts';
export { defineRule, type LabRule, type RuleContext, type RuleText } from './define-rule.ts';
export { checkLinearizable, type LinearizableOptions } from './check-linearizable.ts';
export { checkDeadline, type DeadlineOptions } from './check-deadline.ts';
export { createStoreModel, type StoreCall, type StoreModelOptions } from './store-model.ts';
export type { Call, CallModel } from './call-model.ts';
export type { Evidence, Monitor } from '../monitor.ts';
export { cite, isDeepEqual } from '../values.ts';
