/**
 * A hunter's observation encodes the offset to a prey as a number from 1, with 0 for "nothing visible".
 * `cells` holds each agent's cell: first those of the `hunters`, and then those of the prey.
 */
import { countOffsets, encodeOffset } from '../offsets.ts';
import { displacement, type PursuitRules } from './rules.ts';

const NOT_VISIBLE = 0;
const NO_REPORT = -1;

// `depth` is the vision range in cells. `senses` says what a hunter observes: the nearest prey that it sees
// ('prey'), also the nearest hunter ('both'), any prey that some hunter sees ('shared'), or also the prey that a
// message has reported ('told').

/** Encodes an offset within the vision range. NOT_VISIBLE if the cell is out of range. */
function encodeLocalOffset(rules: PursuitRules, from: number, to: number): number {
  const { depth } = rules;
  const [dx, dy] = displacement(rules, from, to);
  if (Math.abs(dx) > depth || Math.abs(dy) > depth) return NOT_VISIBLE;
  return encodeOffset(dx, dy, depth);
}

/** Encodes an offset of any length, for prey that another hunter has seen. */
function encodeGlobalOffset(rules: PursuitRules, from: number, to: number): number {
  const [dx, dy] = displacement(rules, from, to);
  return encodeOffset(dx, dy, rules.size - 1);
}

export function countStates(rules: PursuitRules): number {
  if (rules.senses === 'prey') return countOffsets(rules.depth);
  if (rules.senses === 'both') return countOffsets(rules.depth) * countOffsets(rules.depth);
  return countOffsets(rules.size - 1);
}

/** A hunter's observation when it has received no report. */
export function observe(
  rules: PursuitRules,
  cells: Int32Array,
  hunters: number,
  agent: number,
  alive: Uint8Array,
): number {
  if (rules.senses === 'shared') return observeShared(rules, cells, hunters, agent, alive);
  if (rules.senses === 'told') return observeWithReport(rules, cells, hunters, agent, NO_REPORT);
  const preyCell = nearestVisiblePrey(rules, cells, hunters, agent);
  const preyOffset = preyCell < 0 ? NOT_VISIBLE : encodeLocalOffset(rules, cells[agent], preyCell);
  if (rules.senses === 'prey') return preyOffset;
  // With 'both', the observation also has the offset to the nearest other hunter.
  const partner = findNearest(
    rules,
    cells,
    cells[agent],
    0,
    hunters,
    (other) => other !== agent && alive[other] === 1,
  );
  const partnerOffset = partner < 0 ? NOT_VISIBLE : encodeLocalOffset(rules, cells[agent], cells[partner]);
  return preyOffset * countOffsets(rules.depth) + partnerOffset;
}

/** The offset from this hunter to the nearest prey that any running hunter can see. */
function observeShared(
  rules: PursuitRules,
  cells: Int32Array,
  hunters: number,
  agent: number,
  alive: Uint8Array,
): number {
  const isVisible = (prey: number): boolean => {
    for (let scout = 0; scout < hunters; scout++)
      if (alive[scout] && encodeLocalOffset(rules, cells[scout], cells[prey]) !== NOT_VISIBLE) return true;
    return false;
  };
  const prey = findNearest(rules, cells, cells[agent], hunters, cells.length, isVisible);
  return prey < 0 ? NOT_VISIBLE : encodeGlobalOffset(rules, cells[agent], cells[prey]);
}

/**
 * The cell of the nearest prey that this hunter can see, or -1. The visual field is a square, so a prey that
 * is fewer steps away can be outside it.
 */
export function nearestVisiblePrey(
  rules: PursuitRules,
  cells: Int32Array,
  hunters: number,
  agent: number,
): number {
  if (agent >= hunters) return -1;
  const isVisible = (prey: number): boolean =>
    encodeLocalOffset(rules, cells[agent], cells[prey]) !== NOT_VISIBLE;
  const prey = findNearest(rules, cells, cells[agent], hunters, cells.length, isVisible);
  return prey < 0 ? -1 : cells[prey];
}

/** The offset to the prey that the hunter sees itself, or else to the reported cell unless it is NO_REPORT. */
export function observeWithReport(
  rules: PursuitRules,
  cells: Int32Array,
  hunters: number,
  agent: number,
  reportedCell: number,
): number {
  const seenCell = nearestVisiblePrey(rules, cells, hunters, agent);
  if (seenCell < 0 && reportedCell < 0) return NOT_VISIBLE;
  return encodeGlobalOffset(rules, cells[agent], seenCell >= 0 ? seenCell : reportedCell);
}

/**
 * The eligible agent in [first, end) with the smallest Manhattan distance from a cell, or -1 if there is
 * none. Ties go to the lowest index.
 */
function findNearest(
  rules: PursuitRules,
  cells: Int32Array,
  from: number,
  first: number,
  end: number,
  isEligible: (other: number) => boolean,
): number {
  let best = -1;
  let minDistance = Infinity;
  for (let other = first; other < end; other++) {
    if (!isEligible(other)) continue;
    const [dx, dy] = displacement(rules, from, cells[other]);
    const distance = Math.abs(dx) + Math.abs(dy);
    if (distance < minDistance) {
      minDistance = distance;
      best = other;
    }
  }
  return best;
}
