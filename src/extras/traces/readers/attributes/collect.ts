/**
 * Collects the attributes of a span. Each vendor has its own keys for a field such as the model; `names.ts` lists
 * them, and this file picks the preferred one that a span has. `interpret.ts` then reads the fields.
 */
import type { Label, SpanKind } from '../../model.ts';
import { asString, isObject, parseEmbedded } from '../../values.ts';
import {
  CALL_FIELDS,
  EMBEDDED_OBJECTS,
  ENCODED_SCALARS,
  type Field,
  FLATTENED_INPUT,
  FLATTENED_OUTPUT,
  KINDS,
  LABEL_FIELDS,
  METADATA_PREFIX,
} from './names.ts';

const MAX_LABEL_LENGTH = 120;
const MAX_LABELS = 100;
const MAX_NESTING = 4;
const MAX_CACHED_KEYS = 20_000;

/** One name of one field. The lowest rank is preferred. */
interface Alias {
  /** An index into `FIELDS`. */
  field: number;
  rank: number;
  key: string;
}

/** What an attribute key means. It is worked out once per key, because large traces repeat a few keys. */
interface KeyInfo {
  key: string;
  aliases: Alias[];
  /** Its value is kept in `labels`. */
  isLabel: boolean;
  /** Its value may be JSON inside a string. */
  isEmbedded: boolean;
  /** Set if the key is one part of a flattened list of messages, which has a key for each field of each message. */
  textOf?: 'input' | 'output';
}

const FIELDS = Object.entries({ ...LABEL_FIELDS, ...CALL_FIELDS });
const FIELD_INDEX = new Map(FIELDS.map(([field], index) => [field, index]));
const KIND_FIELD = FIELD_INDEX.get('kind');
const LABEL_KEYS = new Set(Object.values(LABEL_FIELDS).flat());
const ALIASES: Alias[] = FIELDS.flatMap(([, keys], field) => keys.map((key, rank) => ({ field, rank, key })));
const keyInfos = new Map<string, KeyInfo>();

/** Replaces a vendor's own prefix for metadata with "metadata". */
export const canonicalKey = (key: string): string => key.replace(METADATA_PREFIX, 'metadata');

export const kindNamed = (name: unknown): SpanKind | undefined =>
  KINDS.get(asString(name)?.toLowerCase() ?? '');

/** MLflow stores every value as JSON in a string, even a string. */
function parseEncoded(value: unknown): unknown {
  if (typeof value !== 'string' || !value.startsWith('"')) return parseEmbedded(value);
  // `parseEmbedded` reads only objects and lists, so a quoted string is wrapped in a list.
  const list = parseEmbedded(`[${value}]`);
  return Array.isArray(list) ? list[0] : value;
}

function describeKey(original: string): KeyInfo {
  const key = canonicalKey(original);
  const aliases = ALIASES.filter((alias) => alias.key === key);
  const isInput = FLATTENED_INPUT.test(key);
  const isMessage = isInput || FLATTENED_OUTPUT.test(key);
  const info: KeyInfo = {
    key,
    aliases,
    // An unknown key may be the user's own name for an agent or a group of runs.
    isLabel: LABEL_KEYS.has(key) || (aliases.length === 0 && !isMessage),
    isEmbedded: EMBEDDED_OBJECTS.has(key) || ENCODED_SCALARS.has(key),
  };
  if (isMessage && /\.(?:content|text|name|arguments)$/.test(key)) info.textOf = isInput ? 'input' : 'output';
  if (keyInfos.size >= MAX_CACHED_KEYS) keyInfos.clear();
  keyInfos.set(original, info);
  return info;
}

/** Sorts the attributes of one span into the fields of names.ts in a single pass. */
export class SpanAttributes {
  /** Short values that may name an agent or a group of runs. */
  readonly labels: Label[] = [];
  /** The parts of flattened message lists. */
  texts?: Record<'input' | 'output', string[]>;
  /** By index into `FIELDS`: the best value so far, and the name under which it was found. */
  private readonly values: unknown[] = Array(FIELDS.length);
  private readonly aliases: (Alias | undefined)[] = Array(FIELDS.length);

  /** An attribute that is no known field is flattened if it is an object, and otherwise kept as a label if short. */
  add(original: string, given: unknown, depth = 0): this {
    if (given === undefined || given === null || given === '') return this;
    const { key, aliases, isLabel, isEmbedded, textOf } = keyInfos.get(original) ?? describeKey(original);
    const value = isEmbedded ? parseEncoded(given) : given;
    for (const alias of aliases) this.offer(alias, value);
    if (typeof value === 'object') {
      if (aliases.length === 0 && depth < MAX_NESTING) this.addAll(value, `${key}.`, depth + 1);
    } else if (textOf) {
      this.texts ??= { input: [], output: [] };
      this.texts[textOf].push(String(value));
    } else if (isLabel && this.labels.length < MAX_LABELS) {
      const text = String(value);
      if (text.length <= MAX_LABEL_LENGTH) this.labels.push([key, text]);
    }
    return this;
  }

  addEncoded(key: string, value: unknown): this {
    return this.add(key, parseEncoded(value));
  }

  /** Adds the entries of an object, and ignores any other value. Nested objects give dotted keys. */
  addAll(object: unknown, prefix = '', depth = 0): this {
    if (isObject(object)) for (const key in object) this.add(prefix + key, object[key], depth);
    return this;
  }

  get(field: Field): unknown {
    return this.values[FIELD_INDEX.get(field) ?? -1];
  }

  text(field: Field): string | undefined {
    return asString(this.get(field));
  }

  /** The attribute that supplied a field. */
  source(field: Field): string | undefined {
    return this.aliases[FIELD_INDEX.get(field) ?? -1]?.key;
  }

  /** Stores the value, unless its field already has a better one. */
  private offer(alias: Alias, value: unknown): void {
    const { field, rank } = alias;
    const current = this.aliases[field];
    if (current) {
      // A span can be a plain chain in one convention and a call in another, so a known kind wins whatever its rank.
      const isKindField = field === KIND_FIELD;
      const hadKnownKind = isKindField && kindNamed(this.values[field]) !== undefined;
      const hasKnownKind = isKindField && kindNamed(value) !== undefined;
      const isPreferred = hadKnownKind === hasKnownKind ? rank <= current.rank : hasKnownKind;
      if (!isPreferred) return;
    }
    this.values[field] = value;
    this.aliases[field] = alias;
  }
}

export const attributesOf = (object: unknown): SpanAttributes => new SpanAttributes().addAll(object);
