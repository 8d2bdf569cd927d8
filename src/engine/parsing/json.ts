import { forEachLine, CHARACTERS_PER_YIELD } from './lines.ts';
import type { Resumable } from '../contract/resumable.ts';

const WHITESPACE = /[ \t\n\r]*/y;
/** Any characters except control characters, the double quote and the backslash. */
const UNESCAPED = /[ !#-[\]-\uffff]*/y;
const ESCAPE = /\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/y;
const NUMBER = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;
const LITERAL = /true|false|null/y;
/** Characters that an error message quotes. */
const EXCERPT_LENGTH = 24;

/**
 * A resumable `JSON.parse` (RFC 8259). Throws a RangeError that names the line, what was found and what was
 * expected. Browsers word their own errors differently, and not all of them name the line.
 */
export function* readJson(text: string): Resumable<unknown> {
  const scanner = new JsonScanner(text);
  let lastYield = 0;
  for (;;) {
    const expected = scanner.step();
    if (expected !== null) throw new RangeError(yield* describeError(text, scanner.position, expected));
    if (scanner.containers.length === 0) return scanner.values[0];
    if (scanner.position < lastYield + CHARACTERS_PER_YIELD) continue;
    lastYield = scanner.position;
    yield;
  }
}

function* describeError(text: string, position: number, expected: string): Resumable<string> {
  // Without a callback, `forEachLine` only counts the lines.
  const line = yield* forEachLine(text.slice(0, position), /\n/);
  const [excerpt] = text.slice(position, position + EXCERPT_LENGTH).split(/[\r\n]/);
  const found = position >= text.length ? 'the end of the text' : JSON.stringify(excerpt || 'a line break');
  return `line ${line}: found ${found}, expected ${expected}`;
}

/**
 * An incremental parser. It uses explicit stacks, because deeply nested input would overflow the call stack.
 */
class JsonScanner {
  private readonly text: string;
  position = 0;
  /** The open arrays and objects, with the index in `values` at which the contents of each start. */
  readonly containers: { closer: string; valuesStart: number }[] = [];
  /** The value stack. Inside an object, keys and values alternate. */
  readonly values: unknown[] = [];

  constructor(text: string) {
    this.text = text;
  }

  /** Advances to the start of the next value. Returns what was expected on a syntax error, otherwise null. */
  step(): string | null {
    const { containers, values } = this;
    const isInObject = containers.at(-1)?.closer === '}';
    if (isInObject && !this.consumeName()) return 'a name in double quotes and a colon';
    const closer = this.consumeOpener();
    if (closer === null) return this.consumeScalar() ?? this.closeContainers();
    containers.push({ closer, valuesStart: values.length });
    const isEmpty = this.peek() === closer;
    return isEmpty ? this.closeContainers() : null;
  }

  /** Reads the name of an object's member, and the colon after it. */
  private consumeName(): boolean {
    return this.consume('"') && this.consumeString() && this.consume(':');
  }

  /** Reads a string, number or literal. Returns null, or what was expected. */
  private consumeScalar(): string | null {
    if (this.consume('"'))
      return this.consumeString() ? null : 'a text that ends in a double quote on its line';
    const start = this.position;
    if (this.consumePattern(NUMBER)) this.values.push(Number(this.text.slice(start, this.position)));
    else if (this.consumePattern(LITERAL))
      this.values.push(JSON.parse(this.text.slice(start, this.position)));
    else return 'a value (an object, a list, a text in double quotes, a number, true, false or null)';
    return null;
  }

  /** Consumes an opening bracket, if there is one, and returns the bracket that will close it. */
  private consumeOpener(): string | null {
    if (this.consume('{')) return '}';
    return this.consume('[') ? ']' : null;
  }

  /**
   * After a value: closes every container that ends here, up to the next comma. Returns null, or what was
   * expected.
   */
  private closeContainers(): string | null {
    const { containers, values } = this;
    for (; containers.length > 0; containers.pop()) {
      const { closer, valuesStart } = containers[containers.length - 1];
      if (!this.consume(closer)) return this.consume(',') ? null : `a comma or "${closer}"`;
      const members = values.splice(valuesStart);
      values.push(closer === ']' ? members : toObject(members));
    }
    return this.peek() === '' ? null : 'the end of the text';
  }

  /**
   * Reads a string after its opening quote, one escape at a time: a single regular expression would overflow
   * its stack on a string of several megabytes.
   */
  private consumeString(): boolean {
    const start = this.position;
    let hasNoEscapes = true;
    while (this.consumePattern(UNESCAPED) && this.text[this.position] !== '"') {
      if (!this.consumePattern(ESCAPE)) return false;
      hasNoEscapes = false;
    }
    const raw = this.text.slice(start, this.position++);
    this.values.push(hasNoEscapes ? raw : JSON.parse(`"${raw}"`));
    return true;
  }

  /** Skips whitespace and returns the next character without consuming it. */
  private peek(): string {
    if (this.text.charCodeAt(this.position) <= 32) this.consumePattern(WHITESPACE);
    return this.text.charAt(this.position);
  }

  private consume(character: string): boolean {
    const matches = this.peek() === character;
    if (matches) this.position += 1;
    return matches;
  }

  private consumePattern(pattern: RegExp): boolean {
    pattern.lastIndex = this.position;
    const matches = pattern.test(this.text);
    if (matches) this.position = pattern.lastIndex;
    return matches;
  }
}

function toObject(members: readonly unknown[]): object {
  const object: Record<string, unknown> = {};
  for (let i = 0; i < members.length; i += 2) {
    const name = members[i] as string;
    // Plain assignment would set the object's prototype.
    if (name === '__proto__')
      Object.defineProperty(object, name, { value: members[i + 1], enumerable: true, writable: true });
    else object[name] = members[i + 1];
  }
  return object;
}
