import { describe, expect, it } from 'vitest';
import { catalog } from '../../../src/engine/catalog.ts';
import { checkValue } from '../../../src/engine/contract/values.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadJson, loadLink, loadText } from '../../../src/document/links/load.ts';
import { changedDefaults } from '../../../src/document/links/migrations/defaults.ts';
import { packJson } from '../../../src/document/links/packedJson.ts';
import { encodeFile } from '../../../src/document/links/savedFile.ts';
import { LESSON_FORMAT, LESSON_VERSION } from '../../../src/teaching/lessons/lesson.ts';
import { packLesson } from '../../../src/teaching/lessons/links.ts';
import { loadLesson, loadPackedLesson } from '../../../src/teaching/lessons/load.ts';
import { gossip } from './fixtures.ts';

const scenario = { ...gossip, faults: [{ id: 'slow' }, { id: 'garbled' }] };
const restored = { ...gossip, faults: [{ id: 'slow' }, { id: 'garbled', bitErrors: 0.001, many: 1 }] };
const document = { scenario, commands: [], pinned: [], view: {} };
const header = { format: 'murmuration-playground', version: 2 };
const lesson = { title: 'Noise', steps: [{ title: 'One', text: 'Watch.', playground: document }] };
const lessonFile = { format: LESSON_FORMAT, version: LESSON_VERSION, ...lesson };

describe('a changed default', () => {
  it('keeps its former value in every run of an older file or link, also when that is saved again', () => {
    const run = { scenario };
    const older = { ...run, models: 3, pinned: [run], aside: [run], start: run };
    for (const { document: opened, notices } of [
      loadJson({ ...header, ...older }),
      loadLink(`v2.${packJson(older)}`),
    ]) {
      const runs = [opened, opened.pinned[0], opened.aside?.[0], opened.start];
      expect(runs.map((one) => one?.scenario)).toEqual([restored, restored, restored, restored]);
      expect(notices).toEqual([]);
      expect(loadLink(encodeLink(opened)).document).toEqual(opened);
    }
  });

  it('is only reported in a lesson that earlier releases ran with the new value', () => {
    const link = `v2.${packJson({ scenario, models: 3 })}`;
    for (const { lesson: opened, notices } of [
      loadLesson({ ...lessonFile, models: 3 }),
      loadPackedLesson(packLesson({ ...lesson, models: 3 })),
      loadLesson({ ...lessonFile, steps: [{ title: 'One', playground: link }] }),
    ]) {
      expect(opened.steps[0].playground?.scenario).toEqual(scenario);
      expect(notices).toEqual([expect.stringContaining('Step 1: Defaults of faults.garbled have changed')]);
    }
    const steps = [{ title: 'One', playground: { scenario: restored, pinned: [] } }];
    expect(loadLesson({ ...lessonFile, models: 3, steps }).notices).toEqual([]);
  });

  it('does not replace a value that is set', () => {
    const faults = [{ id: 'garbled', many: 4 }];
    const opened = loadJson({ ...header, models: 3, scenario: { ...gossip, faults } }).document;
    expect(opened.scenario.faults).toEqual([{ id: 'garbled', many: 4, bitErrors: 0.001 }]);
  });

  it('has today’s value in what was saved since, or is written by hand', () => {
    for (const loaded of [
      loadJson({ ...header, models: 4, scenario }),
      loadLink(encodeLink(document)),
      loadText(encodeFile(document), 'saved.json'),
      loadJson({ ...header, scenario }),
      loadJson(scenario),
    ])
      expect(loaded).toEqual({ document, notices: [] });
    expect(loadLesson(lessonFile)).toMatchObject({ lesson, notices: [] });
    expect(loadLesson(lessonFile).lesson.steps[0].playground?.scenario).toEqual(scenario);
  });

  it('of revision 2 is reported for a link of release 0.2, which gives the same run as its file', () => {
    const guarded = { scenario: { ...gossip, remedies: [{ id: 'breaker' }] } };
    const [link, file] = [loadLink(`v2.${packJson(guarded)}`), loadJson({ ...header, ...guarded })];
    expect(link.notices).toEqual([expect.stringContaining('Defaults of remedies.breaker have changed')]);
    expect(file).toEqual({ document: link.document, notices: [] });
    expect(loadLink(`v2.${packJson({ scenario: gossip })}`).notices).toEqual([]);
  });

  it('has a former value that its parameter still accepts', () => {
    for (const { module, former } of changedDefaults) {
      const [family, id] = module.split('.');
      const params = catalog[family as keyof typeof catalog].get(id)?.params ?? {};
      for (const [key, value] of Object.entries(former))
        expect(checkValue(params[key], value, key)).toBeNull();
    }
  });

  it('refuses a revision that is not a whole number', () => {
    expect(() => loadJson({ ...document, models: 'new' })).toThrow('models: "new"; expected a whole number');
  });
});
