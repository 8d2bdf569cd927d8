import { expect, it } from 'vitest';
import { examples } from '../../../src/content/examples/index.ts';
import { comparisonAt, overviewSystems } from '../../../src/content/overview/systems.ts';
import { questionIds } from '../../../src/content/questions/ids.ts';
import type { PinnedRun, PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { detachCurrentRun, runsOf } from '../../../src/document/designs.ts';
import { runNotesOf } from '../../../src/document/lineup.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadJson, loadLink } from '../../../src/document/links/load.ts';
import { documentToJson } from '../../../src/document/links/savedFile.ts';
import { translateQuestion } from '../../../src/document/links/translateQuestion.ts';
import { listSettingsToOwn } from '../../../src/document/ownSettings.ts';
import { builtInLessons } from '../../../src/teaching/lessons/library/index.ts';
import { catalog, findExample } from '../../app/playground/tweaks.ts';

type Named = [name: string, document: PlaygroundDocument];

const shipped = [
  ...examples.map(({ id, document }): Named => [id, document]),
  ...builtInLessons.flatMap(({ id, lesson }) =>
    lesson.steps.flatMap(({ playground }, step): Named[] =>
      playground ? [[`${id}, step ${step + 1}`, playground]] : [],
    ),
  ),
  ...overviewSystems.map((system): Named => [system.id, comparisonAt(system, 8)]),
  ...questionIds.map((id): Named => [`question ${id}`, translateQuestion(id).document]),
].filter(([, { pinned }]) => pinned.length > 0);

const identitiesOf = (document: PlaygroundDocument) =>
  runsOf(document).map(({ design, colour, own }) => ({ design, colour, own }));

it('ships every compared run with an id and a colour of its own, which a link keeps', () => {
  expect(shipped.length).toBeGreaterThan(100);
  for (const [name, document] of shipped) {
    const runs = runsOf(document);
    for (const field of ['design', 'colour'] as const)
      expect(new Set(runs.flatMap((run) => run[field] ?? [])).size, `${name}: ${field}`).toBe(runs.length);
    expect(identitiesOf(loadLink(encodeLink(document)).document), name).toEqual(identitiesOf(document));
  }
});

it('lists in `own` every setting in which a shipped design differs from those before it', () => {
  const missing = shipped.flatMap(([name, document]) => {
    const designs = [detachCurrentRun(document), ...document.pinned.filter(({ linked }) => linked)];
    return designs.flatMap((run, position) =>
      designs
        .slice(0, position)
        .flatMap((earlier) => listSettingsToOwn(catalog, run, earlier))
        .filter((path) => !run.own?.includes(path))
        .map((path) => `${name}, ${run.label}: ${path}`),
    );
  });
  expect(missing).toEqual([]);
});

it('gives an unedited example of release 0.15 the identity that it ships with now', () => {
  const strip = ({ design: _design, own: _own, colour, ...run }: PinnedRun) => ({
    ...run,
    hasFirstColour: colour === 0,
  });
  for (const { id, document } of examples.filter((one) => one.document.pinned.length > 0)) {
    const { design: _design, own: _own, colour: _colour, ...stored } = documentToJson(document);
    const opened = loadJson({ ...stored, pinned: document.pinned.map(strip) }).document;
    expect(identitiesOf(opened), id).toEqual(identitiesOf(document));
  }
});

it('finds the notes that were stored under the label of a run or of an architecture', () => {
  const { document } = findExample('team-designs');
  const runNotes = { Centralized: 'one check', Solo: 'one pass' };
  const pinned = [{ label: 'Solo', scenario: document.pinned[0].scenario }];
  const opened = loadJson({ scenario: document.scenario, pinned, display: { runNotes } }).document;
  expect(runNotesOf(catalog, opened)).toEqual(['one check', 'one pass']);
});
