const { src } = document.currentScript as HTMLScriptElement;

const parts = new Map<string, Promise<void>>();

/**
 * Loads a sibling script once. If that fails, the next call retries. Uses a classic script tag,
 * since modules don't load from `file:`.
 */
export function loadPart(name: string): Promise<void> {
  const part = parts.get(name) ?? addScript(name);
  parts.set(name, part);
  return part;
}

function addScript(name: string): Promise<void> {
  const script = document.createElement('script');
  script.src = new URL(name, src).href;
  return new Promise((resolve, reject) => {
    script.addEventListener('load', () => resolve());
    script.addEventListener('error', () => {
      parts.delete(name);
      script.remove();
      reject(new Error(`${name} cannot be loaded`));
    });
    document.head.append(script);
  });
}
