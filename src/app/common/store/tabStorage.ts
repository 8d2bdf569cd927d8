/** Session storage, which belongs to one tab and survives a reload. The browser may block it, and it may be full. */

export function readInTab(key: string): string | null {
  try {
    return sessionStorage.getItem(key);
  } catch {
    return null;
  }
}

/** A text that the browser refuses leaves no older one behind. */
export function writeInTab(key: string, text: string): void {
  try {
    sessionStorage.removeItem(key);
    sessionStorage.setItem(key, text);
  } catch {
    // Each reader has something else to go by.
  }
}
