const bytesOf = (view: ArrayBufferView): DataView =>
  new DataView(view.buffer, view.byteOffset, view.byteLength);

/** Whether two typed arrays of any type have equal contents. It compares four bytes at a time, for speed. */
export function haveSameBytes(first: ArrayBufferView, second: ArrayBufferView): boolean {
  const [a, b] = [bytesOf(first), bytesOf(second)];
  const { byteLength } = a;
  if (b.byteLength !== byteLength) return false;
  let at = 0;
  for (; at + 4 <= byteLength; at += 4) if (a.getInt32(at, true) !== b.getInt32(at, true)) return false;
  for (; at < byteLength; at++) if (a.getUint8(at) !== b.getUint8(at)) return false;
  return true;
}
