import { checkSize, isReadFromFolder } from '../../../input/traceLimits.ts';

/** Puts a file's folders in its name, which is all that reaches the worker. The content is not copied. */
export const withPath = (file: File, path: string): File => new File([file], path || file.name);

const readFile = (entry: FileSystemFileEntry): Promise<File> =>
  new Promise((resolve, reject) => entry.file(resolve, reject));

/** Adds a folder's traces and scores, at any depth, to `files`. Throws once there are too many. */
async function collect(folder: FileSystemDirectoryEntry, files: File[]): Promise<void> {
  // The browser lists a folder in batches, of which the last is empty.
  const reader = folder.createReader();
  const nextBatch = (): Promise<FileSystemEntry[]> =>
    new Promise((resolve, reject) => reader.readEntries(resolve, reject));
  for (let batch = await nextBatch(); batch.length > 0; batch = await nextBatch())
    for (const entry of batch) {
      if (entry.isDirectory) await collect(entry as FileSystemDirectoryEntry, files);
      else if (isReadFromFolder(entry.name)) {
        // The size is known only once the file is open, so it is tested again.
        const file = await readFile(entry as FileSystemFileEntry);
        const relativePath = entry.fullPath.slice(1);
        if (isReadFromFolder(entry.name, file.size)) files.push(withPath(file, relativePath));
      }
      checkSize(0, files.length);
    }
}

/** The dropped files, and the traces and scores in dropped folders. Call it during the drop event. */
export async function droppedFiles({ items }: DataTransfer): Promise<File[]> {
  const dropped = Array.from(items, (item) => ({ entry: item.webkitGetAsEntry(), file: item.getAsFile() }));
  const files: File[] = [];
  for (const { entry, file } of dropped) {
    if (entry?.isDirectory) await collect(entry as FileSystemDirectoryEntry, files);
    else if (file) files.push(file);
  }
  return files;
}
