import { parseOperand, type ReplicatedType } from './replicatedType.ts';
import { contains, EMPTY_SET, type SortedSet, union } from './sortedSet.ts';

/**
 * The unique tags of all adds, and those of them that were removed (tombstones). A tag is the element, actor
 * and serial joined by SEPARATOR, so the tags of one element sort together.
 */
interface OrSet {
  readonly added: SortedSet;
  readonly removed: SortedSet;
}

/** One in this many random updates is a removal. */
const REMOVAL_ODDS = 4;
const TAG_BYTES = 16;
/** The number of distinct elements that random updates use. */
const RANDOM_ELEMENTS = 8;
const SEPARATOR = '\u0000';

/**
 * OR-Set, the observed-remove set. Each add creates a unique tag, and a remove deletes only the tags that its
 * replica has observed, so an add wins over a concurrent remove (Shapiro et al. 2011, specification 15).
 */
export const orSet: ReplicatedType<OrSet> = {
  empty: Object.freeze({ added: EMPTY_SET, removed: EMPTY_SET }),

  merge(a, b) {
    const added = union(a.added, b.added);
    const removed = union(a.removed, b.removed);
    if (added === a.added && removed === a.removed) return a;
    return Object.freeze({ added, removed });
  },

  applyRandom(state, actor, serial, random) {
    const element = `e${random % RANDOM_ELEMENTS}`;
    const isRemoval = Math.floor(random / RANDOM_ELEMENTS) % REMOVAL_ODDS === 0;
    return isRemoval ? remove(state, element) : add(state, element, actor, serial);
  },

  applyCommand(state, actor, serial, command) {
    return /^\s*remove\b/i.test(command)
      ? remove(state, parseOperand(command))
      : add(state, parseOperand(command), actor, serial);
  },

  format(state) {
    const elements = new Set(liveTags(state).map((tag) => tag.slice(0, tag.indexOf(SEPARATOR))));
    return `{${[...elements].join(', ')}}`;
  },

  bytes: (state) => TAG_BYTES * (state.added.length + state.removed.length),
};

/** Tags added and not removed. */
const liveTags = (state: OrSet): string[] => state.added.filter((tag) => !contains(state.removed, tag));

function add(state: OrSet, element: string, actor: number, serial: number): OrSet {
  const tag = [element, actor, serial].join(SEPARATOR);
  return Object.freeze({ added: union(state.added, Object.freeze([tag])), removed: state.removed });
}

function remove(state: OrSet, element: string): OrSet {
  const observed = Object.freeze(liveTags(state).filter((tag) => tag.startsWith(element + SEPARATOR)));
  return Object.freeze({ added: state.added, removed: union(state.removed, observed) });
}
