/**
 * Reloads the page when its content changes. It polls instead of holding a connection open, because
 * browsers allow only six connections per server across all tabs.
 */
const POLL_INTERVAL_MS = 1000;

const fetchVersion = (): Promise<string | undefined> =>
  fetch(`version?${location.pathname}`).then(
    (response) => (response.ok ? response.text() : undefined),
    // The server is down. Keep polling in case it restarts.
    () => undefined,
  );

async function watchPage(): Promise<void> {
  for (let shown: string | undefined; ;) {
    const version = document.hidden && shown !== undefined ? undefined : await fetchVersion();
    shown ??= version;
    if (version !== undefined && version !== shown) return location.reload();
    if (shown !== undefined) document.documentElement.dataset['version'] = shown;
    await new Promise((resolve) => {
      setTimeout(resolve, POLL_INTERVAL_MS);
    });
  }
}

void watchPage();
