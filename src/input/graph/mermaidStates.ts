/**
 * Reads the statements of a Mermaid state diagram, each of which is one line. "[*]" is the entry where it is the source
 * of a transition, and the exit where it is the target. A composite state has others in braces:
 *
 *     [*] --> Review
 *     state Review {
 *       Read --> Approve: looks good
 *     }
 */
import { quote } from '../report.ts';
import { type DiagramListener, type DiagramNode, toPlainText } from './mermaidSyntax.ts';

const MAX_LINE_LENGTH = 2000;
/** A blank line, a comment, a keyword for styling or notes with its arguments, or a text for screen readers. */
const IGNORED =
  /^(?:$|#|(?:direction|classDef|class|style|click|scale|hide|note)\s+[^\s:-]|acc(?:Title|Descr)\s*[:{])/;
/** Statements of several lines, by their first line and their last. */
const IGNORED_BLOCKS = [
  [/^note\s+(?:left|right) of[^:]*$/i, /end note$/i],
  [/^accDescr\s*\{[^}]*$/, /\}/],
] as const;
const CLASS_NAME = /:::[\w-]+/g;
/** "state id <<fork>>". */
const PSEUDO_STATE = /^state\s+([^\s<[]+)\s*(?:<<|\[\[)(fork|join|choice)(?:>>|\]\])$/i;
/** 'state "Title" as id' or "state id", optionally followed by "{" or ": description". */
const DECLARATION = /^state\s+(?:"([^"]*)"\s*as\s+)?([^\s:{"]+)\s*(?:(\{)|:(.*))?$/;
/** "a --> b: label". */
const TRANSITION = /^([^\s:{-]+)\s*-->\s*([^\s:{;-]+)\s*(?:;|:(.*))?$/;
/** "id: description", or an id alone. */
const DESCRIPTION = /^([^\s:{-]+)\s*(?::(.*))?$/;

class StateReader {
  private readonly listener: DiagramListener;
  private readonly openStates: string[] = [];
  private readonly described = new Set<string>();
  /** The number of "--" separators so far in each composite state. Each region between them has its own entry. */
  private readonly regions = new Map<string, number>();
  /** The state that was named last, which a following "{" opens. */
  private latest: DiagramNode | undefined;

  constructor(listener: DiagramListener) {
    this.listener = listener;
  }

  /** Returns whether the line is a statement. */
  read(line: string): boolean {
    const parent = this.openStates.at(-1);
    if (line === '}') return this.openStates.pop() !== undefined;
    if (line === '{') return this.openLatest();
    if (line === '--' && parent !== undefined) {
      this.regions.set(parent, (this.regions.get(parent) ?? 0) + 1);
      return true;
    }
    return this.readDeclaration(line) || this.readTransition(line) || this.readDescription(line);
  }

  private readDeclaration(line: string): boolean {
    const pseudo = PSEUDO_STATE.exec(line);
    if (pseudo) {
      // A choice follows one of its outgoing transitions, and a fork or join all of them.
      const takes = pseudo[2].toLowerCase() === 'choice' ? 'one' : 'all';
      this.listener.onNode(
        { id: pseudo[1], shape: 'junction', takes, forks: pseudo[2].toLowerCase() === 'fork' },
        this.openStates,
      );
      return true;
    }
    const [, title, id, brace, description] = DECLARATION.exec(line) ?? [];
    if (id === undefined) return false;
    this.declareState(id, title ?? description);
    return brace === undefined || this.openLatest();
  }

  private readTransition(line: string): boolean {
    const [, source, target, label = ''] = TRANSITION.exec(line) ?? [];
    if (source === undefined) return false;
    this.listener.onLink(this.mention(source, 'entry'), this.mention(target, 'exit'), {
      label: toPlainText(label),
      isDotted: false,
      arrowheads: 1,
    });
    return true;
  }

  private readDescription(line: string): boolean {
    const [, id, description] = DESCRIPTION.exec(line) ?? [];
    if (id !== undefined && id !== '[*]') this.declareState(id, description);
    return id !== undefined;
  }

  /** A state's first description is its title. */
  private declareState(id: string, description?: string): void {
    const label = this.described.has(id) ? undefined : description && toPlainText(description);
    if (label) this.described.add(id);
    this.latest = { id, label };
    this.listener.onNode(this.latest, this.openStates);
  }

  private openLatest(): boolean {
    if (!this.latest) return false;
    this.listener.onGroup(this.latest, this.openStates);
    this.openStates.push(this.latest.id);
    return true;
  }

  /**
   * Reports a state at one end of a transition, and returns its id. "[*]" gets an id with a space, which cannot
   * clash.
   */
  private mention(state: string, marks: 'entry' | 'exit'): string {
    if (state !== '[*]') {
      this.declareState(state);
      return state;
    }
    const parent = this.openStates.at(-1) ?? '';
    const region = marks === 'entry' ? this.regions.get(parent) : undefined;
    const id = `${parent} ${marks}${region ? ` ${region + 1}` : ''}`;
    this.listener.onNode({ id, shape: 'junction', marks }, this.openStates);
    return id;
  }
}

/** `start` is the position after the header. */
export function readStates(text: string, start: number, listener: DiagramListener): void {
  const reader = new StateReader(listener);
  let lineNumber = text.slice(0, start).split('\n').length - 1;
  let blockEnd: RegExp | undefined;
  for (const [, whole] of text.slice(start).matchAll(/(.*)\n?/g)) {
    lineNumber++;
    const line = whole.slice(0, MAX_LINE_LENGTH).split('%%')[0].replace(CLASS_NAME, '').trim();
    if (blockEnd) {
      if (blockEnd.test(line)) blockEnd = undefined;
      continue;
    }
    blockEnd = IGNORED_BLOCKS.find(([first]) => first.test(line))?.[1];
    if (!IGNORED.test(line) && !reader.read(line))
      throw new RangeError(
        `line ${lineNumber}: found ${quote(line)}; expected a state, or a transition such as a --> b`,
      );
  }
}
