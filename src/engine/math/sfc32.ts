// The sfc32 random number generator, on which `Chance` is built. Many independent streams share one Int32Array,
// `words`, in which each has four entries: a, b, c and a counter. A stream's `offset` is a multiple of 4, so
// `offset | 1` is `offset + 1` without an overflow check. `nextBits` defines one step. The other functions repeat it
// inline, for speed.

/** Three words of state and a counter. */
export const WORDS_PER_STREAM = 4;
/** Enough steps for every bit of the seed to affect every bit of the state, even with a poorly mixed seed. */
const WARM_UP_ROUNDS = 8;
const TWO_32 = 4294967296;
const INVERSE_TWO_27 = 1 / 134217728;
const INVERSE_TWO_53 = 1 / 9007199254740992;

/**
 * Advances the sfc32 generator (C. Doty-Humphrey, PractRand) whose four words start at `offset`, and returns
 * 32 random bits as a signed integer. The counter guarantees a period of at least 2^32.
 */
export function nextBits(words: Int32Array, offset: number): number {
  const a = words[offset];
  const b = words[offset | 1];
  const c = words[offset | 2];
  const counter = words[offset | 3];
  const bits = (a + b + counter) | 0;
  words[offset] = b ^ (b >>> 9);
  words[offset | 1] = (c + (c << 3)) | 0;
  words[offset | 2] = (((c << 21) | (c >>> 11)) + bits) | 0;
  words[offset | 3] = (counter + 1) | 0;
  return bits;
}

/** A uniform in [0, 1) with 53 bits. It takes two steps, keeping the state in locals between them. */
export function nextUniform(words: Int32Array, offset: number): number {
  const a = words[offset];
  const b = words[offset | 1];
  const c = words[offset | 2];
  const counter = words[offset | 3];
  const first = (a + b + counter) | 0;
  const nextA = b ^ (b >>> 9);
  const nextB = (c + (c << 3)) | 0;
  const nextC = (((c << 21) | (c >>> 11)) + first) | 0;
  const second = (nextA + nextB + counter + 1) | 0;
  words[offset] = nextB ^ (nextB >>> 9);
  words[offset | 1] = (nextC + (nextC << 3)) | 0;
  words[offset | 2] = (((nextC << 21) | (nextC >>> 11)) + second) | 0;
  words[offset | 3] = (counter + 2) | 0;
  // 27 bits of the first step, followed by 26 of the second.
  return (first >>> 5) * INVERSE_TWO_27 + (second >>> 6) * INVERSE_TWO_53;
}

/** Writes `count` values of 1 - nextUniform(), which lie in (0, 1]. */
export function nextComplements(words: Int32Array, offset: number, count: number, out: Float64Array): void {
  let a = words[offset];
  let b = words[offset | 1];
  let c = words[offset | 2];
  let counter = words[offset | 3];
  for (let i = 0; i < count; i++) {
    const first = (a + b + counter) | 0;
    a = b ^ (b >>> 9);
    b = (c + (c << 3)) | 0;
    c = (((c << 21) | (c >>> 11)) + first) | 0;
    const second = (a + b + counter + 1) | 0;
    a = b ^ (b >>> 9);
    b = (c + (c << 3)) | 0;
    c = (((c << 21) | (c >>> 11)) + second) | 0;
    counter = (counter + 2) | 0;
    out[i] = 1 - ((first >>> 5) * INVERSE_TWO_27 + (second >>> 6) * INVERSE_TWO_53);
  }
  words[offset] = a;
  words[offset | 1] = b;
  words[offset | 2] = c;
  words[offset | 3] = counter;
}

/**
 * A scratch buffer. The JIT can treat a constant array's address as fixed, but reloads an argument's in each
 * iteration.
 */
const scratch = new Int32Array(8192);

/**
 * Advances each listed stream by one step and turns its bits into the index of a random other stream.
 *
 * To keep rare branches out of the loop, it may return fewer results than requested. It stops when the buffer
 * is full, before an unpaired last entry, and before a draw that may need rejection. The returned view is
 * valid until the next call.
 */
export function nextOtherStreams(words: Int32Array, streams: Int32Array): Int32Array {
  const count = Math.min(streams.length, scratch.length) | 0;
  scratch.set(streams.subarray(0, count));
  const streamCount = words.length >> 2;
  const others = streamCount - 1;
  const scale = others / TWO_32;
  let i = 0;
  // Unrolled by two, because the JIT reloads the address of `words` in each iteration.
  const evenCount = count & ~1;
  for (; i < evenCount; i += 2) {
    const second = scratch[i | 1];
    if (!nextOtherStream(words, scratch[i], i, others, scale)) break;
    if (!nextOtherStream(words, second, i | 1, others, scale)) return scratch.subarray(0, i | 1);
  }
  return scratch.subarray(0, i);
}

/**
 * Writes one result to `scratch[index]`. Returns false, without advancing, if the draw may need rejection.
 */
const nextOtherStream = (
  words: Int32Array,
  stream: number,
  index: number,
  others: number,
  scale: number,
): boolean => {
  // With at most 2^21 other streams the mask changes nothing, but it tells the JIT that no sum can overflow.
  const offset = (stream & 0x3fffff) << 2;
  const b = words[offset + 1];
  const c = words[offset + 2];
  const counter = words[offset + 3];
  const bits = (words[offset] + b + counter) | 0;
  // Lemire's test, as in `Chance.below`: only such a small low half of the product can cause bias.
  const mayNeedRejection = Math.imul(bits, others) >>> 0 < others >>> 0;
  if (mayNeedRejection) return false;
  words[offset] = b ^ (b >>> 9);
  words[offset + 1] = (c + (c << 3)) | 0;
  words[offset + 2] = (((c << 21) | (c >>> 11)) + bits) | 0;
  words[offset + 3] = (counter + 1) | 0;
  const other = ((bits >>> 0) * scale) | 0;
  // Adds 1 if other ≥ stream, without a branch.
  scratch[index] = other + ((stream - other - 1) >>> 31);
  return true;
};

/**
 * Initializes one independent stream for every four entries of `words`. The seed and label are hashed to a
 * 96-bit key. Streams with the same key differ in their first word, which is a bijection of the stream index.
 * All counters start at 1 and advance by one per step, so no two streams can overlap within 2^32 draws.
 */
export function seedStreams(words: Int32Array, seed: number, label: string): void {
  // The constants are arbitrary. These three are the leading fraction bits of the golden ratio, π and e.
  const keyA = hashSeed(0x9e3779b9, seed, label) | 0;
  const keyB = hashSeed(0x243f6a88, seed, label) | 0;
  const keyC = hashSeed(0xb7e15162, seed, label) | 0;
  for (let index = 0, count = words.length >> 2; index < count; index++) {
    const offset = index << 2;
    let a = mix((keyA + Math.imul(index, 0x9e3779b1)) | 0) | 0;
    let b = mix(keyB ^ mix((index + 0x85ebca6b) | 0)) | 0;
    let c = mix((keyC + mix(index ^ keyB)) | 0) | 0;
    // `nextBits` is inlined with its state in locals, because a million agents need eight million steps.
    for (let counter = 1; counter <= WARM_UP_ROUNDS; counter++) {
      const bits = (a + b + counter) | 0;
      a = b ^ (b >>> 9);
      b = (c + (c << 3)) | 0;
      c = (((c << 21) | (c >>> 11)) + bits) | 0;
    }
    words[offset] = a;
    words[offset | 1] = b;
    words[offset | 2] = c;
    words[offset | 3] = WARM_UP_ROUNDS + 1;
  }
}

/** A 32-bit hash of the seed and the label. Different salts give unrelated hashes. */
function hashSeed(salt: number, seed: number, label: string): number {
  let key = absorb(salt, seed | 0);
  key = absorb(key, Math.floor(seed / TWO_32) | 0);
  key = absorb(key, label.length);
  for (let i = 0; i < label.length; i++) key = absorb(key, label.charCodeAt(i));
  return key;
}

function absorb(key: number, word: number): number {
  return (mix(key ^ word) + 0x9e3779b9) | 0;
}

/**
 * The MurmurHash3 finalizer (A. Appleby): a 32-bit bijection in which each input bit flips about half of the
 * output bits.
 */
const mix = (word: number): number => {
  let mixed = Math.imul(word ^ (word >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return mixed ^ (mixed >>> 16);
};
