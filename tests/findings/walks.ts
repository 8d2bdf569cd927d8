/** Edits a document as the page's controls do. */
import { randomLcg, range } from 'd3';
import { addRun } from '../../src/document/identity.ts';
import type { PlaygroundDocument } from '../../src/content/schema/document.ts';
import { finderOf } from '../../src/engine/contract/description.ts';
import { settingsOf } from '../../src/document/givenLabels.ts';
import { followCommands } from '../../src/document/linkedRuns.ts';
import { reviseDocument } from '../../src/document/revise.ts';
import { switchPaths } from '../../src/document/switches.ts';
import { unavailableReason } from '../../src/document/availability.ts';
import { catalog, findExample, tweak } from '../app/playground/tweaks.ts';

export const faults = catalog.flatMap(({ family, parts }) => (family === 'faults' ? parts : []));

export function keep(document: PlaygroundDocument): PlaygroundDocument {
  const { scenario, commands } = document;
  return addRun(catalog, document, { scenario, commands });
}

export function flip(document: PlaygroundDocument, path: string): PlaygroundDocument {
  const value = !settingsOf(catalog, document)(path);
  const commands = [
    ...document.commands,
    { time: 1 + document.commands.length, do: 'set', path, value } as const,
  ];
  return { ...document, commands, pinned: followCommands(catalog, document, commands) };
}

export function addFault(document: PlaygroundDocument, id: string, values = {}): PlaygroundDocument {
  const { scenario, commands } = document;
  const changed = { ...scenario, faults: [...(scenario.faults ?? []), { id, ...values }] };
  return reviseDocument(catalog, document, changed, commands);
}

/** Four edits by the page's controls. In most walks, the run is kept before one of them. */
export function walk(id: string, seed: number): PlaygroundDocument {
  const random = randomLcg(seed / 97 + id.length / 101);
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)];
  const keptAt = pick(range(6));
  return range(4).reduce((before, step) => {
    const document = step === keptAt ? keep(before) : before;
    const { display, scenario } = document;
    const offered = faults.filter((one) => !unavailableReason(finderOf(catalog), scenario, 'faults', one.id));
    return pick([
      ...Object.entries(display?.sliderStops ?? {}).map(
        ([path, stops]) =>
          () =>
            tweak(document, path, pick(stops.slice(0, 4))),
      ),
      ...switchPaths(display).map((path) => () => flip(document, path)),
      () => (offered.length > 0 ? addFault(document, pick(offered).id) : document),
    ])();
  }, findExample(id).document);
}
