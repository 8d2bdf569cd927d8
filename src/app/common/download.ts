/** Saves text or binary data through the browser's download mechanism. */
export function downloadFile(name: string, type: string, content: BlobPart): void {
  const url = URL.createObjectURL(new Blob([content], { type }));
  Object.assign(document.createElement('a'), { href: url, download: name }).click();
  // The browser reads the URL after the click has been handled.
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}

const MAX_FILE_NAME_LENGTH = 80;

/** "why-teams-fail.html" for the title "Why teams fail?". */
export function fileNameOf(title: string, extension: string): string {
  const words = title
    .slice(0, MAX_FILE_NAME_LENGTH)
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu);
  return `${words?.join('-') ?? 'murmuration'}.${extension}`;
}
