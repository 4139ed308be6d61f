import type { Sighting } from '../../protocol/messages.ts';

/** The events that instrumented suite code has recorded during this worker's current task. */
const sightings = new Map<string, Sighting>();

export function addSighting(kind: Sighting['kind'], place: string): void {
  sightings.set(`${kind} ${place}`, { kind, place });
}

export function takeSightings(): Sighting[] {
  const taken = [...sightings.values()];
  sightings.clear();
  return taken;
}
