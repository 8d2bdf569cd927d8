/**
 * Runs users' programs in one QuickJS instance per thread, which all runs share. A run owns an image: a copy of the
 * instance's memory. The run whose image is loaded is "resident", and another is swapped in when it has an event.
 * An image is also the run's checkpoint, so closures rewind too. The `QTS_` functions are the C API of QuickJS, in
 * which every value is a pointer that must be freed.
 */
import { LIMITS } from '../limits.ts';
import { ABI, EFFECT_SIZE, HEADER } from './abi.ts';
import { FILE_NAME, lineInStack, ProgramError } from './programError.ts';
import {
  HEAP_START,
  instantiateQuickJs,
  INTRINSICS,
  type QuickJs,
  STATIC_END,
  STEPS_PER_POLL,
} from './quickjs.ts';

const MAX_HEAP_BYTES = LIMITS.heapMegabytes << 20;
/** The space beyond the limit lets QuickJS build an error with a line number. */
const MEMORY_BYTES = 2 * MAX_HEAP_BYTES;
/** Small enough that QuickJS reports deep recursion before the browser's own stack overflows. */
const GUEST_STACK_BYTES = 48 << 10;

/**
 * Memory holds the static data, the C stack, which grows downwards, and the heap. The stack is far larger than the
 * guest (the code in QuickJS) may use, so its low end holds these buffers, which are not part of images: one argument
 * pointer, the numbers of an event and its effects, a file name, and a text.
 */
const ARGUMENT_ADDRESS = STATIC_END;
const NUMBERS_ADDRESS = ARGUMENT_ADDRESS + 8;
const NUMBER_COUNT = HEADER.size + EFFECT_SIZE * (LIMITS.effectsPerHandler + 1);
const NAME_ADDRESS = NUMBERS_ADDRESS + 8 * NUMBER_COUNT;
const TEXT_ADDRESS = NAME_ADDRESS + 32;
const MAX_TEXT_BYTES = 2 << 20;
/** A text up to this length is written by a loop, which is faster than a call into the encoder. */
const MAX_COPIED_LENGTH = 64;

const TOO_MANY_STEPS = `This handler takes more than ${LIMITS.stepsPerHandler / 1e6} million steps. Is there an endless loop?`;
const TOO_SLOW = `This handler takes more than ${LIMITS.handlerSeconds} s. Is there an endless loop?`;
const TOO_LARGE = `The agents use more than ${LIMITS.heapMegabytes} MB of memory. Does an array or string keep growing?`;
const TOO_DEEP = 'The program’s calls or data are nested too deeply.';

export interface Image {
  readonly statics: Uint8Array;
  readonly heap: Uint8Array;
}

/** `image` is out of date while its owner is resident, and null once a failure has destroyed the heap. */
export interface ImageOwner {
  image: Image | null;
}

const encoder = new TextEncoder();
const decoder = new TextDecoder();

export class Machine {
  /** Shared with the guest: see `abi.ts`. */
  readonly numbers: Float64Array;
  /** The interrupt polls during the latest call, which measure its work. */
  polls = 0;
  private readonly quickJs: QuickJs;
  private readonly bytes: Uint8Array;
  private readonly words: Uint32Array;
  private readonly context: number;
  private readonly undefinedValue: number;
  /** The guest runtime's entry point. */
  private readonly entry: number;
  /** The image before any program is loaded. */
  private readonly blank: Image;
  private resident: ImageOwner | null = null;
  /** Still true at the next call if a watchdog has terminated the previous one. */
  private isCalling = false;
  private exceededLimit: string | null = null;
  private deadline = 0;

  /** `runtime` is the JavaScript of `guest.ts`, which declares `createRuntime`. */
  constructor(runtime: string) {
    const quickJs = instantiateQuickJs(MEMORY_BYTES, {
      shouldInterrupt: () => this.poll(),
      onOutOfMemory: () => void (this.exceededLimit = TOO_LARGE),
    });
    this.quickJs = quickJs;
    this.bytes = new Uint8Array(quickJs.memory);
    this.words = new Uint32Array(quickJs.memory);
    this.numbers = new Float64Array(quickJs.memory, NUMBERS_ADDRESS, NUMBER_COUNT);
    const jsRuntime = quickJs.QTS_NewRuntime();
    quickJs.QTS_RuntimeSetMaxStackSize(jsRuntime, GUEST_STACK_BYTES);
    quickJs.QTS_RuntimeEnableInterruptHandler(jsRuntime);
    this.context = quickJs.QTS_NewContext(jsRuntime, INTRINSICS);
    this.undefinedValue = quickJs.QTS_GetUndefined();
    const buffer = quickJs.QTS_NewArrayBuffer(this.context, NUMBERS_ADDRESS, 8 * NUMBER_COUNT);
    // The function around the runtime hides its variables from the user's program.
    const code = `(buffer) => { ${runtime}\nreturn createRuntime(buffer, ${JSON.stringify(ABI)}); }`;
    const create = this.evaluate(code, 'runtime.js');
    this.entry = this.unwrap(this.apply(create, buffer));
    this.blank = this.readImage();
  }

  /** Brings the owner's image up to date. */
  flush(owner: ImageOwner): void {
    if (this.isCalling) this.abandonResident();
    if (owner === this.resident) owner.image = this.readImage();
  }

  /** Passes the event in `numbers` and a text to the guest, and returns its text. Throws a ProgramError at a limit. */
  call(owner: ImageOwner, text?: string): string {
    this.enter(owner);
    return this.callEntry(() => (text === undefined ? this.undefinedValue : this.newString(text)));
  }

  /** Makes a fresh image for `owner` that holds a program, runs that once, and returns the guest's text. */
  load(owner: ImageOwner, code: string): string {
    owner.image = this.blank;
    this.enter(owner);
    // The wrapper shares the first line, so that line numbers are the user's.
    const wrapped = `(function (me, agent, console) { 'use strict'; { ${code}\n} })`;
    return this.callEntry(() => this.evaluate(wrapped, FILE_NAME));
  }

  /** Makes the owner resident, after saving the image of the previous one. */
  private enter(owner: ImageOwner): void {
    if (this.isCalling) this.abandonResident();
    if (owner === this.resident) return;
    if (!owner.image) throw new ProgramError('The program has stopped.');
    if (this.resident) this.flush(this.resident);
    const { statics, heap } = owner.image;
    // Zeroing keeps another run's data out of later images.
    this.bytes.fill(0, HEAP_START + heap.length, this.quickJs.heapEnd());
    this.bytes.set(statics);
    this.bytes.set(heap, HEAP_START);
    this.resident = owner;
  }

  private callEntry(createArgument: () => number): string {
    this.polls = 0;
    this.exceededLimit = null;
    this.isCalling = true;
    try {
      const argument = createArgument();
      const text = this.takeText(this.unwrap(this.apply(this.entry, argument)));
      if (argument !== this.undefinedValue) this.quickJs.QTS_FreeValuePointer(this.context, argument);
      if (this.isHeapFull) this.exceededLimit = TOO_LARGE;
      // The guest catches a failed allocation like any error, and reports it with its stack.
      if (this.exceededLimit !== null) throw new ProgramError(this.exceededLimit, lineInStack(text));
      return text;
    } catch (error) {
      // Any other error came from outside the guest, and is taken for an overflow of the browser's own stack.
      if (!(error instanceof ProgramError) || this.exceededLimit === TOO_LARGE) this.abandonResident();
      throw error instanceof ProgramError ? error : new ProgramError(this.exceededLimit ?? TOO_DEEP);
    } finally {
      this.isCalling = false;
    }
  }

  /** Discards the resident run's memory, which an interrupted call may have left inconsistent. */
  private abandonResident(): void {
    if (this.resident) this.resident.image = null;
    this.resident = null;
    this.isCalling = false;
    this.quickJs.resetStack();
  }

  private get isHeapFull(): boolean {
    return this.quickJs.heapEnd() - HEAP_START > MAX_HEAP_BYTES;
  }

  /** Returns true to stop the guest, which cannot catch that. */
  private poll(): boolean {
    this.polls += 1;
    if (this.polls === 1) this.deadline = performance.now() + 1000 * LIMITS.handlerSeconds;
    if (this.isHeapFull) this.exceededLimit ??= TOO_LARGE;
    if (this.polls * STEPS_PER_POLL > LIMITS.stepsPerHandler) this.exceededLimit ??= TOO_MANY_STEPS;
    if (performance.now() > this.deadline) this.exceededLimit ??= TOO_SLOW;
    return this.exceededLimit !== null;
  }

  private readImage(): Image {
    return Object.freeze({
      statics: this.bytes.slice(0, STATIC_END),
      heap: this.bytes.slice(HEAP_START, this.quickJs.heapEnd()),
    });
  }

  private evaluate(code: string, fileName: string): number {
    this.writeText(fileName, NAME_ADDRESS);
    const length = this.writeText(code, TEXT_ADDRESS);
    return this.unwrap(this.quickJs.QTS_Eval(this.context, TEXT_ADDRESS, length, NAME_ADDRESS, 0, 0));
  }

  private apply(callee: number, argument: number): number {
    this.words[ARGUMENT_ADDRESS >> 2] = argument;
    return this.quickJs.QTS_Call(this.context, callee, this.undefinedValue, 1, ARGUMENT_ADDRESS);
  }

  /** Returns a result, or throws the exception that it stands for. */
  private unwrap(result: number): number {
    const { quickJs, context } = this;
    const error = quickJs.QTS_ResolveException(context, result);
    if (error === 0) return result;
    const stack = this.takeText(quickJs.QTS_GetProp(context, error, this.newString('stack')));
    const problem = this.exceededLimit ?? this.takeText(error).slice(0, LIMITS.logCharacters);
    throw new ProgramError(problem, lineInStack(stack));
  }

  /** Writes a C string and returns its length in bytes. */
  private writeText(text: string, address: number): number {
    const { bytes } = this;
    // Try a short text as ASCII first.
    let copied = 0;
    if (text.length <= MAX_COPIED_LENGTH)
      while (copied < text.length && text.charCodeAt(copied) < 128)
        bytes[address + copied] = text.charCodeAt(copied++);
    if (copied === text.length) {
      bytes[address + copied] = 0;
      return copied;
    }
    const { read, written } = encoder.encodeInto(
      text,
      this.bytes.subarray(address, address + MAX_TEXT_BYTES),
    );
    if (read < text.length) throw new ProgramError(`An event holds more than ${MAX_TEXT_BYTES >> 20} MB.`);
    this.bytes[address + written] = 0;
    return written;
  }

  private newString(text: string): number {
    this.writeText(text, TEXT_ADDRESS);
    return this.quickJs.QTS_NewString(this.context, TEXT_ADDRESS);
  }

  /** Converts a value to text and frees it. */
  private takeText(value: number): string {
    const { quickJs, context, bytes } = this;
    const start = quickJs.QTS_GetString(context, value);
    const isEmpty = start === 0 || bytes[start] === 0;
    const text = isEmpty ? '' : decoder.decode(bytes.subarray(start, bytes.indexOf(0, start)));
    quickJs.QTS_FreeCString(context, start);
    quickJs.QTS_FreeValuePointer(context, value);
    return text;
  }
}
