const doubles = new Float64Array(1);
const words = new Uint32Array(doubles.buffer);

/**
 * A running 64-bit hash of events or state, by which tests tell whether two runs are identical. It has two
 * 32-bit halves, each mixed by multiplying and rotating as in xxHash, so order and every bit matter.
 */
export class Digest {
  private a = 0x9e3779b1 | 0;
  private b = 0x85ebca77 | 0;

  word(value: number): void {
    this.a = Math.imul((this.a ^ value) | 0, 0x85ebca6b);
    this.a = (this.a << 13) | (this.a >>> 19);
    this.b = (Math.imul((this.b + value) | 0, 0xc2b2ae35) + this.a) | 0;
    this.b = (this.b << 17) | (this.b >>> 15);
  }

  number(value: number): void {
    // JavaScript engines differ in the sign and payload bits of NaN.
    if (value !== value) {
      this.word(0x7ff80000);
      return;
    }
    doubles[0] = value;
    this.word(words[0] | 0);
    this.word(words[1] | 0);
  }

  event(time: number, meta: number, to: number, from: number, value: number): void {
    this.number(time);
    this.word(meta);
    this.word(to);
    this.word(from);
    this.number(value);
  }

  text(value: string): void {
    this.word(value.length);
    for (let i = 0; i < value.length; i++) this.word(value.charCodeAt(i));
  }

  /** Hashes plain data, with Maps and Sets in insertion order. */
  data(value: unknown): void {
    if (typeof value === 'number') return this.number(value);
    if (typeof value !== 'object' || value === null) return this.text(String(value));
    if (ArrayBuffer.isView(value)) return this.bytes(value);
    if (value instanceof Map || value instanceof Set) {
      for (const entry of value) this.data(entry);
    } else if (Array.isArray(value)) {
      this.word(value.length);
      for (const entry of value) this.data(entry);
    } else {
      for (const [key, field] of Object.entries(value)) {
        this.text(key);
        this.data(field);
      }
    }
  }

  private bytes({ buffer, byteOffset, byteLength }: ArrayBufferView): void {
    const bytes = new Uint8Array(buffer, byteOffset, byteLength);
    this.word(bytes.length);
    for (let i = 0; i < bytes.length; i++) this.word(bytes[i]);
  }

  save(): [number, number] {
    return [this.a, this.b];
  }

  load(saved: readonly [number, number]): void {
    [this.a, this.b] = saved;
  }

  /** 16 hexadecimal digits. */
  toString(): string {
    const hex = (word: number) => (word >>> 0).toString(16).padStart(8, '0');
    return hex(this.a) + hex(this.b);
  }
}
