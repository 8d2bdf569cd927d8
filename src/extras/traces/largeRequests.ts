/**
 * Parses a large OTLP (OpenTelemetry) export request as many small ones. The objects of each part are garbage
 * before the next is parsed, which takes far less time and memory than one tree for the whole file.
 *
 * Nearly all of a request is in its lists of spans: {"resourceSpans": [{"scopeSpans": [{"spans": [...]}]}]}. While
 * jsonValues.ts scans the text, `SpanLists.visit` notes where these lists can be cut. `SpanLists.split` then parses
 * the rest of the request once, and wraps each part of a list in a copy of it.
 */

/** The nesting level of `resourceSpans[].scopeSpans[].spans`, counting the request as 1. */
export const SPAN_LIST_DEPTH = 6;
/** A list is cut at the first comma after this many characters. */
const PART_LENGTH = 65_536;
const SPANS_KEY = /"spans"\s*:\s*$/;
/** How many characters before a list are searched for its key. */
const KEY_LOOKBEHIND = 20;

type Scope = { spans?: unknown } | null;
type Resource = { scopeSpans?: Scope[]; instrumentationLibrarySpans?: Scope[] } | null;
/** Returns undefined if the text is not valid JSON. */
type Parse = (json: string) => unknown;

/** The positions in the text of a list's opening bracket, the commas between its parts, and its closing bracket. */
type Cuts = number[];

interface Part {
  /** A request with some of the spans. Undefined if their text is not valid JSON. */
  request: unknown;
  /** The number of characters that it stands for, for reporting progress. */
  length: number;
}

const createRequest = (resource: Resource, scope: Scope) => ({
  resourceSpans: [{ ...resource, scopeSpans: [scope] }],
});

/** The lists of spans in the text of one request. */
export class SpanLists {
  private readonly lists: Cuts[] = [];
  /** The list that the scan is in. */
  private openList?: Cuts;
  private readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  /** Receives the position of each bracket and comma at `SPAN_LIST_DEPTH`, in order. */
  visit(at: number): void {
    const character = this.text[at];
    if (character === '[' && SPANS_KEY.test(this.text.slice(at - KEY_LOOKBEHIND, at))) {
      this.openList = [at];
      return;
    }
    const cuts = this.openList;
    if (!cuts) return;
    const lastCut = cuts[cuts.length - 1];
    if (character === ']') {
      this.lists.push([...cuts, at]);
      this.openList = undefined;
    } else if (at - lastCut > PART_LENGTH) cuts.push(at);
  }

  /** Yields the request that lies between `start` and `end` as smaller requests. */
  *split(start: number, end: number, parse: Parse): Generator<Part> {
    const outline = parse(this.outline(start, end)) as { resourceSpans?: Resource[] } | undefined;
    if (!Array.isArray(outline?.resourceSpans)) {
      yield { request: outline, length: end - start };
      return;
    }
    for (const resource of outline.resourceSpans) {
      // Older versions have another name for the list of scopes.
      const scopes = resource?.scopeSpans ?? resource?.instrumentationLibrarySpans;
      if (!Array.isArray(scopes)) continue;
      for (const scope of scopes) yield* this.splitScope(resource, scope, parse);
    }
  }

  /** The text of the request with each list replaced by its index in `lists`, as in "spans": 0. */
  private outline(start: number, end: number): string {
    let outline = '';
    let from = start;
    for (const [index, cuts] of this.lists.entries()) {
      outline += this.text.slice(from, cuts[0]) + index;
      from = cuts[cuts.length - 1] + 1;
    }
    return outline + this.text.slice(from, end);
  }

  /** Yields a request for each part of the list that a scope of the outline refers to. */
  private *splitScope(resource: Resource, scope: Scope, parse: Parse): Generator<Part> {
    const cuts = typeof scope?.spans === 'number' ? this.lists[scope.spans] : undefined;
    if (!cuts) {
      yield { request: createRequest(resource, scope), length: 0 };
      return;
    }
    for (let part = 1; part < cuts.length; part++) {
      const from = cuts[part - 1];
      const to = cuts[part];
      const spans = parse(`[${this.text.slice(from + 1, to)}]`);
      const request = spans === undefined ? undefined : createRequest(resource, { ...scope, spans });
      yield { request, length: to - from };
    }
  }
}
