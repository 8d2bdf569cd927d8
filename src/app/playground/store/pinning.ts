/** Adds, changes and removes pinned runs, which are kept for comparison with the current one. */
import { MAX_PINNED_RUNS, type PinnedRun } from '../../../content/documents/document.ts';
import type { PlaygroundController } from './controller.ts';
import { showError } from '../../common/store/errors.ts';
import { reviseDocument } from './revise.ts';

export function pinRun(controller: PlaygroundController): void {
  if (controller.state.document.pinned.length >= MAX_PINNED_RUNS)
    return showError(`At most ${MAX_PINNED_RUNS} runs can be pinned. Remove one first.`);
  controller.editPinned(({ pinned, scenario, commands }) => [...pinned, { scenario, commands }]);
}

export function updatePin(controller: PlaygroundController, index: number, patch: Partial<PinnedRun>): void {
  controller.editPinned(({ pinned }) => pinned.map((run, at) => (at === index ? { ...run, ...patch } : run)));
}

export function removePin(controller: PlaygroundController, index: number): void {
  controller.editPinned(({ pinned }) => pinned.toSpliced(index, 1));
}

/** Makes a pinned run the current one, so that the controls edit it, and pins the current run in its place. */
export function editPin(controller: PlaygroundController, index: number): Promise<void> {
  const { catalog, document } = controller.state;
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
  return controller.open(
    { ...revised, commands, label, pinned },
    { isRevision: true, play: playing, time: isComparable ? time : 0 },
  );
}
