import type { AlgorithmRule, Hue } from './frame.ts';
import type { Host } from './host.ts';

// It is declared in frame.ts, because `Host` refers to it.
export type { AlgorithmRule };

/** Glyphs are read only in runs with at most this many agents. Larger networks have no room for them. */
export const MAX_GLYPH_AGENTS = 400;

/** With more agents, the nodes have no captions. */
export const MAX_CAPTIONED_AGENTS = 12;

/**
 * How a glyph is drawn, and what its `read` returns:
 *
 * - `number`: a number, written inside the node.
 * - `badge`: a number, in a small box at the node's rim.
 * - `arc`: a share from 0 to 1, as an arc around the node.
 * - `fill`: a share from 0 to 1, to which the node is filled from below.
 * - `pie`: one weight per part, as slices of the node.
 * - `pips`: `[filled, total]`, as a row of dots.
 * - `caption`: a few words on what the agent waits for, under its name. Only small runs have room for it.
 * - `links`: a list of other agents, to each of which a thick line is drawn, such as the edges of a tree.
 * - `pixels`: a small picture that takes the place of the node, laid out as pixels.ts describes.
 */
export type GlyphKind = 'number' | 'badge' | 'arc' | 'fill' | 'pie' | 'pips' | 'caption' | 'links' | 'pixels';

export interface GlyphInfo {
  kind: GlyphKind;
  /** The legend entry, such as "Time to timeout". */
  label: string;
  /** Of an arc (default: grey), a fill (default: the node's) or links. With a number, of the nodes where it is not 0. */
  colour?: Hue;
  /** The colours of a pie's parts. */
  colours?: readonly Hue[];
  /** A pie's weights count pieces. In a run too large for captions, the first agent that has one is enlarged. */
  isCounted?: boolean;
  /** A number follows its label, as in "Term 3", in place of a legend entry, if the nodes are large enough. */
  isNamed?: boolean;
  /** Draws links as arrows, which point from the agents that `read` lists to the agent that lists them. */
  isDirected?: boolean;
}

/**
 * A piece of an agent's state that the network view draws in its node.
 *
 *     { kind: 'number', label: 'Term', read: ({ servers }, _host, _values, agent) => servers[agent].term }
 */
export interface Glyph<S = unknown, V = unknown> extends GlyphInfo {
  /** The names of a pie's parts. */
  parts?(state: S, host: Host, values: V): readonly string[];
  /** For pixels: the picture that the agents should find. */
  target?(state: S, host: Host, values: V): Float64Array;
  /** What that picture shows: "a heart". */
  nameTarget?(state: S): string;
  /** Return false to leave the glyph out of the picture and the legend. */
  applies?(state: S, host: Host, values: V): boolean;
  /** Undefined draws nothing for this agent. Called every frame: it must not change state or draw random numbers. */
  read(state: S, host: Host, values: V, agent: number): number | ArrayLike<number> | string | undefined;
}

/** A glyph's values for all agents at one instant. */
export interface GlyphValues extends GlyphInfo {
  parts?: readonly string[];
  /** The same count of numbers for each agent, one agent after another. NaN if the agent has no value. */
  values: Float64Array;
  /** For links: pairs of agents: a, b, a, b, … An arrow points from a to b. */
  pairs?: Int32Array;
  /** For pixels: the picture that the agents should find. */
  target?: Float64Array;
  targetName?: string;
  /** For a caption: each agent's text, or an empty one. */
  texts?: readonly string[];
}

/** The rules of one module in a run. */
export interface RuleGroup {
  /** The module's path in the scenario, such as "protocol". */
  path: string;
  label: string;
  /** `index` numbers the rules of all modules in the run. */
  rules: readonly (AlgorithmRule & { index: number })[];
}

export interface RuleFiring {
  agent: number;
  time: number;
}

/** Which rules have been followed up to one instant. */
export interface RuleActivity {
  /** By rule index, the latest firing by any agent. */
  latest: readonly (RuleFiring | null)[];
  /** The last instant at which the agent in focus followed any rule, and the rules that it followed then. */
  focus: RuleFiring & { rules: readonly number[] };
}

/** What a module declares so that the views can show how it works. None of it affects results. */
export interface Explanation<S, V> {
  /** The network view draws one glyph of each kind. If modules compete for a kind, the topmost one wins. */
  glyphs?: readonly Glyph<S, V>[];
  /** The algorithm as about five rules, in reading order. */
  rules?: Readonly<Record<string, AlgorithmRule>>;
  /**
   * Whether a network message is forged or false, which gives it the colour reserved for errors. By default,
   * every message from a lying or equivocating agent is.
   */
  isWrongMessage?(state: S, host: Host, values: V, message: SentMessage): boolean;
  /** The index in `messages` under which to draw a network message, if its contents call for another than `kind`. */
  drawnKind?(message: SentMessage): number;
}

export interface SentMessage {
  readonly from: number;
  readonly to: number;
  readonly kind: number;
  readonly value: number;
  readonly payload: unknown;
}
