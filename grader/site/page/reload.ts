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
  // The server writes this into the HTML, since the page may change before the first poll.
  const shown = document.documentElement.dataset['version'];
  for (;;) {
    const version = document.hidden ? undefined : await fetchVersion();
    if (version !== undefined && version !== shown) return location.reload();
    await new Promise((resolve) => {
      setTimeout(resolve, POLL_INTERVAL_MS);
    });
  }
}

void watchPage();
