import type { EventLoop } from '../../../../../labs/harness/world/promise-jobs.ts';
import { IS_FIREFOX } from './browser-engine.ts';

/**
 * Creates an event loop that reports unhandled rejections before the next event, as Node does.
 * Browsers report rejections in a later task, but in order. So after each event we reject a
 * sentinel promise (the fence), and start the next event once that rejection has been reported.
 *
 * Firefox would log every sentinel as an error, despite `preventDefault`, so in Firefox the fence
 * is a message posted from the following task. This works because Firefox queues its rejection
 * reports as soon as a task ends.
 */
export function createWorkerEventLoop(): EventLoop {
  const waiting: (() => void)[] = [];
  let fence: Promise<never> | undefined;
  let isTurning = false;
  let onRejection: ((reason: unknown) => void) | undefined;
  const raiseFence = (): void => {
    isTurning = waiting.length > 0;
    if (isTurning && IS_FIREFOX) port1.postMessage(null);
    else if (isTurning) fence = Promise.reject();
  };
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = raiseFence;
  port2.onmessage = () => {
    port2.postMessage(null);
    waiting.shift()?.();
  };
  addEventListener('unhandledrejection', (event) => {
    event.preventDefault();
    if (event.promise === fence) waiting.shift()?.();
    else onRejection?.(event.reason);
  });
  // Microtasks drain between listeners, so the next fence is queued after the event's rejections.
  addEventListener('unhandledrejection', ({ promise }) => promise === fence && raiseFence());
  return {
    runInMacrotask(callback) {
      waiting.push(callback);
      if (!isTurning) port2.postMessage(null);
      isTurning = true;
    },
    captureRejections(listener) {
      const before = onRejection;
      onRejection = listener;
      return () => void (onRejection = before);
    },
  };
}
