import type { StoreApi } from 'zustand/vanilla';
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import { announce } from '../../common/store/announce.ts';
import type { PlaybackClock } from '../../session/clock.ts';
import type { EditRequest, Origin } from './edit.ts';
import { UndoHistory } from './history.ts';
import type { PlaygroundState } from './state.ts';

/** Everything that Undo restores. */
interface UndoStep {
  document: PlaygroundDocument;
  time: number;
  origin: Origin;
}

/** The Playground's undo history. It keeps `canUndo` and `canRedo` in the state up to date. */
export class EditHistory {
  private readonly steps = new UndoHistory<UndoStep>();
  private readonly store: StoreApi<PlaygroundState>;
  private readonly clock: PlaybackClock;

  constructor(store: StoreApi<PlaygroundState>, clock: PlaybackClock) {
    this.store = store;
    this.clock = clock;
  }

  /** The step that would bring the user back to the present document and time. */
  get present(): UndoStep {
    const { document, opened, isDemo, work } = this.store.getState();
    return { document, time: this.clock.time, origin: { opened, isDemo, work } };
  }

  /** Records how things stood before an edit. Quick changes of the same `control` share one step. */
  record({ wallClockMs }: Pick<EditRequest, 'wallClockMs'>, control?: string, before = this.present): void {
    // Before the first document has opened, there is nothing to go back to.
    if (!this.store.getState().session) return;
    this.steps.push(before, control, wallClockMs);
    this.store.setState(this.steps.status);
  }

  /** Returns the step that the caller must restore, or undefined if there is none in that direction. */
  move(direction: 'undo' | 'redo'): UndoStep | undefined {
    const step = this.steps.move(direction, this.present);
    if (!step) return undefined;
    announce(direction === 'undo' ? 'Undone.' : 'Redone.');
    this.store.setState(this.steps.status);
    // Opening Each agent is no step, so the chart stays open.
    const { document, work } = this.store.getState();
    const { eachAgent, agentValue } = document.view;
    if (!eachAgent || step.origin.work !== work) return step;
    return {
      ...step,
      document: { ...step.document, view: { ...step.document.view, eachAgent, agentValue } },
    };
  }
}
