import type { Millis, NodeId, World } from '#harness';

/** Long enough for a program that polls, naps or batches, and well below a heartbeat interval. */
const SHORT_TIMER: Millis = 20;
const MAX_TIMERS = 200;

/**
 * After a node starts, or gets a message or a call, fires the timers that are due within
 * `SHORT_TIMER` on its clock. The clock of a node without such a timer doesn't move. A client stops
 * once it has sent something, since a retry is for the player to cause.
 */
export function fireShortTimers(world: World, clients: readonly NodeId[]): void {
  const { kernel, network } = world;
  const running = new Set<NodeId>();
  world.observe((event) => {
    if (event.type !== 'deliver' && event.type !== 'invoke' && event.type !== 'start') return;
    const { node } = event;
    if (running.has(node)) return;
    running.add(node);
    const life = world.nodes.get(node)?.life;
    const countSent = (): number => network.trafficBySender.get(node)?.messages ?? 0;
    const sent = countSent();
    let microsLeft = SHORT_TIMER * 1000;
    let timersLeft = MAX_TIMERS;
    const scheduleJump = (): void =>
      kernel.schedule((life?.processor.idleAt ?? 0) + 1, 0, () => (jump(), false));
    function jump(): void {
      const hasAsked = clients.includes(node) && countSent() > sent;
      if (!life?.processor.isAlive || hasAsked || timersLeft-- === 0)
        return void running.delete(node);
      if (life.processor.busyUntil >= kernel.now) return scheduleJump();
      const skipped = kernel.advanceTimers(life.clock, life.clock.virtualDuration(microsLeft));
      if (skipped === undefined) return void running.delete(node);
      life.clock.skip(skipped);
      microsLeft -= skipped / life.clock.virtualDuration(1);
      scheduleJump();
    }
    scheduleJump();
  });
}
