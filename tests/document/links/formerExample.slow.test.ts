import { describe, expect, it } from 'vitest';
import { runNotesOf } from '../../../src/document/lineup.ts';
import {
  exampleOf,
  omitDefaultDisplay,
  originalOf,
  versionOf,
} from '../../../src/document/links/exampleLink.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadJson, loadLink } from '../../../src/document/links/load.ts';
import { exampleVersions } from '../../../src/document/links/exampleVersions.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { loadLesson } from '../../../src/teaching/lessons/load.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { headingOf } from '../../../src/document/presentation.ts';
import { runLabels } from '../../../src/document/lineup.ts';
import { openRelease } from './releases.ts';

const catalog = describeCatalog();
const links = openRelease('0.7').readJson('card-links');
const open = (id: string) => loadLink(links[id]).document;
const share = (document: ReturnType<typeof open>) => loadLink(encodeLink(omitDefaultDisplay(document)));

describe('a link of release 0.7', () => {
  it('keeps its runs’ names', () =>
    expect(runLabels(catalog, open('specialists'))).toEqual(['Specialists', 'Generalists']));

  it('has the notes of its own runs', () => {
    expect(runNotesOf(catalog, open('finding-and-choosing'))[0]).toBe('an answer that passes wins');
    expect(open('retry-storm').display?.runNotes).toBeUndefined();
  });

  it('has its own heading, and neither the present headline nor the present Try', () => {
    const document = open('talk');
    const heading = headingOf(catalog, document);
    expect(heading.question).toBe('How fast does communication grow?');
    expect(heading.action ?? heading.suggestion ?? exampleOf(document)).toBeUndefined();
  });

  it('stays so when it is shared again', () =>
    expect(share(open('talk'))).toEqual({ document: open('talk'), notices: [] }));

  it('gets the present example if only a slider’s default has moved', () =>
    expect(exampleOf(open('trust'))?.id).toBe('trust'));
});

describe('a stored version of the example', () => {
  const [first] = exampleVersions.talk!;
  const present = examples.find(({ id }) => id === 'talk')!.document;

  it('keeps a new link with the present example, however much it resembles an earlier one', () => {
    expect(originalOf(loadJson(first.document).document)).toBeUndefined();
    expect(share(first.document).notices).toEqual([]);
    expect(originalOf(share(first.document).document)).toBe(present);
  });

  it('gives its own heading to a file that resembles the present example', () => {
    const { document } = loadJson({ ...present, exampleVersion: versionOf(first.document) });
    expect(headingOf(catalog, document).question).toBe('How fast does communication grow?');
  });

  it('is guessed if this release does not know it', () =>
    expect(originalOf(loadJson({ ...present, exampleVersion: 'later' }).document)).toBe(present));
});

it.each(examples)(
  '$id stays the present example when its runs are swapped, kept or removed',
  ({ document }) => {
    const { scenario, commands, label, pinned } = document;
    const swapped = pinned.map((run, index) => ({
      ...document,
      scenario: run.scenario,
      label: run.label,
      pinned: pinned.with(index, { scenario, commands, label, linked: true }),
    }));
    const kept = { ...document, pinned: [...pinned, { scenario, commands }] };
    for (const edited of [...swapped, kept, { ...document, pinned: [] }])
      expect(originalOf(share(edited).document)).toBe(document);
  },
);

it('a step that no longer fits the example that it names runs the version that it was written for', () => {
  // The closing sentence now holds without the action, because the default has moved from 0.4 to 0.6.
  const action = { label: 'More', set: { 'population.dishonest': 0.7 }, holdsFrom: 0.5 };
  const steps = [{ title: 'Liars', playground: 'trust', action }];
  const { lesson, notices } = loadLesson({ format: 'murmuration-lesson', version: 1, title: 'Trust', steps });
  expect(lesson.steps[0].playground?.scenario.population?.dishonest).toBe(0.4);
  expect(notices).toEqual([expect.stringMatching(/earlier version of its example.*holdsFrom/)]);
});
