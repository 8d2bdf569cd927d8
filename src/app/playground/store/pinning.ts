/** Changes and removes pinned runs, which are kept for comparison with the current one. */
import type { PinnedRun } from '../../../content/documents/document.ts';
import type { PlaygroundController, Turn } from './controller.ts';
import { reviseDocument } from './revise.ts';

export function updatePin(controller: PlaygroundController, index: number, patch: Partial<PinnedRun>): void {
  void controller.edit((turn) =>
    turn.setPinned(
      controller.state.document.pinned.map((run, at) => (at === index ? { ...run, ...patch } : run)),
    ),
  );
}

export function removePin(controller: PlaygroundController, index: number): void {
  // The run stays on the screen until its turn, so the key keeps a second click from removing the next one too.
  void controller.edit((turn) => turn.setPinned(controller.state.document.pinned.toSpliced(index, 1)), {
    key: `unpin ${index}`,
  });
}

/** Makes a pinned run the current one, so that the controls edit it, and pins the current run in its place. */
export function editPin(controller: PlaygroundController, index: number): Promise<void> {
  return controller.edit((turn) => swapWithPin(controller, turn, index));
}

function swapWithPin(controller: PlaygroundController, turn: Turn, index: number): Promise<void> {
  const { catalog, document } = controller.state;
  if (index >= document.pinned.length) throw new RangeError('That run has been removed.');
  const { scenario, commands, label, linked } = document.pinned[index];
  const pinned = document.pinned.with(index, {
    scenario: document.scenario,
    commands: document.commands,
    label: document.label,
    linked,
  });
  const revised = reviseDocument(catalog, document, scenario);
  // An example's text covers all of its own variants.
  if (linked) revised.example = document.example;
  const { playing, time } = controller.clock.status.getState();
  const isComparable = scenario.environment.id === document.scenario.environment.id;
  return turn.open(
    { ...revised, commands, label, pinned },
    { isRevision: true, play: playing, time: isComparable ? time : 0 },
  );
}
