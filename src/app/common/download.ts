/** Saves text or binary data through the browser's download mechanism. */
export function downloadFile(name: string, type: string, content: BlobPart): void {
  const url = URL.createObjectURL(new Blob([content], { type }));
  Object.assign(document.createElement('a'), { href: url, download: name }).click();
  // The browser reads the URL after the click has been handled.
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}

const MAX_FILE_NAME_LENGTH = 80;

/** The title of what a file holds: "review-queue.csv" gives "Review queue". */
export function titleOfFile(name: string): string {
  const words =
    name
      .replace(/(?<=.)\.\w+$/, '')
      .replace(/[-_]+/g, ' ')
      .trim() || name;
  return (words.charAt(0).toUpperCase() + words.slice(1)).slice(0, MAX_FILE_NAME_LENGTH);
}

/** A title as the name of a file, without an extension: "Review queue (2)" gives "review-queue-2". */
export const fileNameOf = (title: string): string =>
  (title.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['untitled'])
    .join('-')
    .slice(0, MAX_FILE_NAME_LENGTH);
