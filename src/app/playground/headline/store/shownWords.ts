/** What each Playground says on screen, for screen readers and slides. */
import { createStore } from 'zustand/vanilla';
import type { AnswerHeadline } from '../../../../findings/answer.ts';
import type { PlaygroundController } from '../../store/controller.ts';

/** One sentence of a scene's summary. */
export interface SummaryPart {
  /** A run has at most one part of each kind. */
  kind: 'result' | 'cause' | 'live';
  run: number;
  /** The run's name, if there are several. */
  name?: string;
  /** Without its full stop. */
  text: string;
  /** A result's figure, which a later one is compared with. */
  figure?: string;
  /** A result's figure with its measure, which the run is compared with after an action. */
  mean?: string;
  /** A live figure that already gives its value before the action. */
  hasBefore?: boolean;
  /** A live figure that has too few results since the action to show its effect. */
  isEarly?: boolean;
}

export interface SceneSummary {
  parts: readonly SummaryPart[];
  /** Some figures belong to earlier settings. */
  isStale: boolean;
}

interface ShownWords {
  /** Absent where it is hidden, as in a lesson. */
  headline?: Pick<AnswerHeadline, 'wording' | 'remark'> & { text: string; isStale: boolean };
  summary?: SceneSummary;
}

const shown = new WeakMap<PlaygroundController, ShownWords>();

/** Counts the times that any Playground has put words on record or taken them back. */
export const wordChanges = createStore(() => 0);

const announceChange = (): void => wordChanges.setState((count) => count + 1, true);

export function shownWordsOf(controller: PlaygroundController): ShownWords {
  const words = shown.get(controller) ?? {};
  shown.set(controller, words);
  return words;
}

/** Puts some words on record until the returned function is called. */
export function showWords<Key extends keyof ShownWords>(
  controller: PlaygroundController,
  key: Key,
  value: ShownWords[Key],
): () => void {
  const words = shownWordsOf(controller);
  words[key] = value;
  announceChange();
  return () => {
    if (words[key] === value) words[key] = undefined;
    // New words usually follow in the same task.
    queueMicrotask(announceChange);
  };
}
