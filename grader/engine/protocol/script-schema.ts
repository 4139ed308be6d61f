/**
 * Validates scripts (recorded runs) read from files or sent by worker processes. The types are in
 * the harness, which can't depend on packages. Omitting an action or fault here is a type error.
 */
import * as z from 'zod';
import type {
  DatagramFilter,
  DiskDials,
  Distribution,
  Fate,
  Fault,
  FaultKind,
  LinkDials,
  Plain,
  Script,
  ScriptAction,
  ScriptStep,
  Trigger,
} from '#harness';

/** A schema for each field of a type. Omitting a field, even an optional one, is a type error. */
export type FieldSchemas<T> = { readonly [Field in keyof T]-?: z.ZodType<T[Field]> };

const count = z.int().nonnegative();
const node = z.string();
const nodes = z.array(node).readonly();
const groups = z.tuple([nodes, nodes]).readonly();
const oneOrMoreNodes = z.union([node, nodes]);
export const PlainSchema: z.ZodType<Plain> = z.json();

const DistributionSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('constant'), value: z.number() }),
  z.object({ kind: z.literal('uniform'), min: z.number(), max: z.number() }),
  z.object({ kind: z.literal('exponential'), min: z.number(), mean: z.number() }),
]) satisfies z.ZodType<Distribution>;

/** A network link's settings, which the harness calls *dials*. */
const dials = {
  latency: DistributionSchema,
  loss: z.number(),
  duplication: z.number(),
  /** `part` is the fraction of datagrams to delay, and `later` is the extra delay. */
  reorder: z.object({ part: z.number(), later: DistributionSchema }).optional(),
  bandwidth: z.number().optional(),
  queue: z.number().optional(),
} satisfies FieldSchemas<LinkDials>;
const LinkDialsSchema = z.object(dials);
const PartialDialsSchema = z.object({
  ...dials,
  latency: dials.latency.exactOptional(),
  loss: dials.loss.exactOptional(),
  duplication: dials.duplication.exactOptional(),
});

const datagramFields = {
  from: oneOrMoreNodes.exactOptional(),
  to: oneOrMoreNodes.exactOptional(),
  kind: z.string().exactOptional(),
  method: z.string().exactOptional(),
  number: count.exactOptional(),
  optional: z.boolean().exactOptional(),
} satisfies FieldSchemas<Omit<DatagramFilter, 'where' | 'skip' | 'times'>>;

const BlockedDatagrams = z.object({
  ...datagramFields,
  skip: count.exactOptional(),
  times: count.exactOptional(),
} satisfies FieldSchemas<Omit<DatagramFilter, 'where'>>);

const FaultKindSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.enum(['crash', 'pause', 'isolate', 'timeout']), node }),
  z.object({ kind: z.literal('halves'), groups }), // A partition into two groups.
  z.object({ kind: z.literal('bridge'), node, groups }),
  z.object({ kind: z.literal('one-way'), from: nodes, to: nodes }),
  z.object({ kind: z.literal('ring'), nodes }),
  z.object({ kind: z.enum(['slow-disk', 'slow-node']), node, factor: z.number() }),
  z.object({ kind: z.literal('skew'), node, rate: z.number() }),
  z.object({ kind: z.literal('block'), match: BlockedDatagrams }),
  z.object({ kind: z.literal('delay'), from: node, to: node, number: count, by: z.number() }),
  z.object({ kind: z.literal('dials'), dials: PartialDialsSchema }),
]) satisfies z.ZodType<FaultKind>;

const TriggerSchema = z.object({
  event: z.enum(['send', 'deliver', 'save', 'durable', 'start', 'invoke', 'return']),
  node: node.exactOptional(),
  match: z.object(datagramFields).exactOptional(),
  nth: count,
  after: z.number().exactOptional(),
} satisfies FieldSchemas<Trigger>);

const FaultSchema = z.intersection(
  z.intersection(FaultKindSchema, z.object({ id: z.string(), for: z.number() })),
  z.union([z.object({ at: z.number() }), z.object({ when: TriggerSchema })]),
) satisfies z.ZodType<Fault>;

const ActionSchema = z.discriminatedUnion('do', [
  z.object({ do: z.literal('add'), node, role: PlainSchema }),
  z.object({ do: z.literal('start'), node }),
  z.object({
    do: z.literal('invoke'),
    node,
    method: z.string(),
    args: z.array(PlainSchema).readonly(),
  }),
  z.object({
    do: z.literal('begin'),
    id: z.string(),
    fault: FaultKindSchema,
    for: z.number().exactOptional(),
  }),
  z.object({ do: z.literal('end'), id: z.string() }),
  z.object({ do: z.literal('plan'), plan: z.array(FaultSchema).readonly() }),
  z.object({ do: z.literal('dials'), dials: LinkDialsSchema }),
  z.object({
    do: z.literal('forge'),
    from: node,
    to: node,
    message: PlainSchema,
    after: z.number(),
  }),
  z.object({ do: z.literal('release'), datagram: z.string(), copy: count }),
  z.object({ do: z.literal('calm') }), // Starts a period without faults.
  z.object({ do: z.literal('note'), text: z.string() }),
  z.object({ do: z.literal('finish') }),
]) satisfies z.ZodType<ScriptAction>;

const at = z.number().min(0);
/** A step runs at time `at`, either after a number of events (`after`) or on an event (`on`). */
const StepSchema = z.union([
  z.object({ at, after: count, action: ActionSchema }),
  z.object({ at, on: z.string(), action: ActionSchema }),
]) satisfies z.ZodType<ScriptStep>;

/** What the network did to one datagram, which the harness calls its *fate*. */
const FateSchema = z.strictObject({
  lost: z.enum(['loss', 'blocked']).exactOptional(),
  held: z.enum(['itself', 'copy']).exactOptional(), // Whether the original or a copy is withheld.
  altered: PlainSchema.exactOptional(),
  latency: z.number().exactOptional(),
  late: z.number().exactOptional(), // An extra delay.
  again: z.number().exactOptional(), // The latency of a duplicate.
} satisfies FieldSchemas<Fate>);

export const ScriptSchema = z.object({
  seed: z.string(),
  network: LinkDialsSchema,
  disk: z.object({
    latency: z.number(),
    bandwidth: z.number(),
  } satisfies FieldSchemas<DiskDials>),
  limits: z.object({ time: z.number(), events: z.number() }),
  until: z.number().exactOptional(),
  steps: z.array(StepSchema).readonly(),
  /** The start time of each event-triggered fault, by fault ID. */
  fired: z.array(z.tuple([z.string(), z.number()]).readonly()).readonly(),
  fates: z.array(z.tuple([z.string(), FateSchema]).readonly()).readonly(),
} satisfies FieldSchemas<Script>);
