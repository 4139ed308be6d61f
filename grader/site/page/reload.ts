/**
 * Shows the page again when its text has changed. It asks again and again, and keeps no connection
 * open: a browser allows only six to one server, for all of its tabs together.
 */
const ASK_EVERY_MS = 1000;

const askForVersion = (): Promise<string | undefined> =>
  fetch(`version?${location.pathname}`).then(
    (response) => (response.ok ? response.text() : undefined),
    // The server has been ended, and may come back.
    () => undefined,
  );

async function watchPage(): Promise<void> {
  for (let shown: string | undefined; ;) {
    const version = document.hidden && shown !== undefined ? undefined : await askForVersion();
    shown ??= version;
    if (version !== undefined && version !== shown) return location.reload();
    if (shown !== undefined) document.documentElement.dataset['version'] = shown;
    await new Promise((resolve) => {
      setTimeout(resolve, ASK_EVERY_MS);
    });
  }
}

void watchPage();
