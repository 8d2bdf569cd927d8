import { describe, expect, it, onTestFinished } from 'vitest';
import { catalog } from '../../../src/engine/catalog.ts';
import { type ChangedDefault, changedDefaults } from '../../../src/document/links/changedDefaults.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadJson, loadLink, loadText } from '../../../src/document/links/load.ts';
import { packJson } from '../../../src/document/links/packedJson.ts';
import { encodeFile, MODEL_REVISION } from '../../../src/document/links/savedFile.ts';
import { LESSON_FORMAT, LESSON_VERSION } from '../../../src/teaching/lessons/lesson.ts';
import { packLesson } from '../../../src/teaching/lessons/links.ts';
import { loadLesson, loadPackedLesson } from '../../../src/teaching/lessons/load.ts';
import { gossip } from './fixtures.ts';

const scenario = { ...gossip, faults: [{ id: 'slow' }, { id: 'crash' }] };
const document = { scenario, commands: [], pinned: [], view: {} };
const lesson = { title: 'Crashes', steps: [{ title: 'One', text: 'Watch.', playground: document }] };
const notice = 'faults.1.who is not set, and its default has changed. Set it.';

function changeDefault(): void {
  const changes = changedDefaults as ChangedDefault[];
  changes.push({ revision: MODEL_REVISION, modules: ['faults.crash'], parameter: 'who', advice: 'Set it.' });
  onTestFinished(() => void changes.pop());
}

describe('a changed default', () => {
  it('is reported for older links, files, lessons, drafts and bare scenarios', () => {
    changeDefault();
    expect(loadLink(`v2.${packJson({ scenario })}`).notices).toEqual([notice]);
    expect(loadJson({ format: 'murmuration-playground', version: 2, scenario }).notices).toEqual([notice]);
    expect(loadJson(scenario).notices).toEqual([notice]);
    const older = loadLesson({ format: LESSON_FORMAT, version: LESSON_VERSION, ...lesson });
    expect(older.notices).toEqual([`Step 1: ${notice}`]);
    expect(loadPackedLesson(packLesson({ ...lesson, models: 1 })).notices).toEqual([`Step 1: ${notice}`]);
  });

  it('is not reported for what this release saves, or if the parameter is set', () => {
    changeDefault();
    expect(loadLink(encodeLink(document)).notices).toEqual([]);
    expect(loadText(encodeFile(document), 'saved.json').notices).toEqual([]);
    expect(loadPackedLesson(packLesson(lesson))).toMatchObject({ lesson, notices: [] });
    expect(loadJson({ ...scenario, faults: [{ id: 'crash', who: 'first' }] }).notices).toEqual([]);
  });

  it('of message corruption names both earlier values', () => {
    const noticesOf = (fault: object): string[] =>
      loadJson({ ...document, models: 3, scenario: { ...gossip, faults: [fault] } }).notices;
    expect(noticesOf({ id: 'garbled' })).toEqual([
      expect.stringMatching(/^faults.0.bitErrors .* Set it to 0.001 /),
      expect.stringMatching(/^faults.0.many .* Set it to 1 /),
    ]);
    expect(noticesOf({ id: 'garbled', bitErrors: 0.01, who: 'named' })).toEqual([]);
  });

  it('names parameters that exist', () => {
    for (const { modules, parameter } of changedDefaults)
      for (const name of modules) {
        const [family, id] = name.split('.');
        expect(catalog[family as keyof typeof catalog].get(id)?.params, name).toHaveProperty(parameter);
      }
  });

  it('refuses a revision that is not a whole number', () => {
    expect(() => loadJson({ ...document, models: 'new' })).toThrow('models: "new"; expected a whole number');
  });
});
