import type { EventLoop } from '../../../../../labs/harness/world/promise-jobs.ts';
import { IS_FIREFOX } from './browser-engine.ts';

/**
 * Node reports a rejection that nobody handles before the next event. A browser reports it in a
 * task of its own, whenever it likes, but in order. So after each event a promise of our own is
 * rejected, the fence, and the next event begins when that one is reported.
 *
 * Firefox would log every fence as an error, despite `preventDefault`. However, it queues its
 * reports as soon as a task ends, so there the fence is a message posted from the following task.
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
  // All promise jobs run between two listeners, so this fence comes after their rejections.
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
