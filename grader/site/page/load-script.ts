/** Loads a script and returns its export. Uses a classic script, so it works on `file:` pages. */
export function loadScript<T>(name: string): Promise<T> {
  const script = document.createElement('script');
  script.src = `assets/${name}.js`;
  return new Promise<T>((resolve, reject) => {
    const fail = (): void => reject(new Error(`The page could not load assets/${name}.js.`));
    script.addEventListener('load', () =>
      'exported' in script ? resolve(script.exported as T) : fail(),
    );
    script.addEventListener('error', fail);
    document.head.append(script);
  }).finally(() => script.remove());
}
