/** What release 0.6 added must still be accepted. Its files are frozen in corpus/release-0.6. */
import { describe, expect, it } from 'vitest';
import { scoreOf } from '../../../src/app/lessons/results/store/grades.ts';
import { buildRoster } from '../../../src/app/lessons/results/store/roster.ts';
import { formerProgressKey } from '../../../src/app/lessons/store/former/upgrade.ts';
import { readResult } from '../../../src/app/lessons/store/resultFile.ts';
import { loadLink } from '../../../src/document/links/load.ts';
import { packLesson } from '../../../src/teaching/lessons/links.ts';
import { loadLesson } from '../../../src/teaching/lessons/load.ts';
import { releasedLessons } from '../../../src/teaching/lessons/released.ts';
import * as library from '../../../src/node/package/index.ts';
import { flagsOf } from '../../helpers/command.ts';
import { filesUnder, read } from '../../helpers/source.ts';
import { BUILD_TIMEOUT_MS, expectModules, expectSavedResults, openRelease } from './releases.ts';

const { pathTo, readJson } = openRelease('0.6');
const [names, links] = ['names', 'links'].map(readJson);

describe('names', { timeout: BUILD_TIMEOUT_MS }, () => {
  it('all modules keep their parameters and metrics', () => expectModules(readJson('parts')));

  it.each(Object.entries<string[]>(names.flags))('"%s" keeps its flags', async (command, flags) => {
    expect(await flagsOf(command)).toEqual(expect.arrayContaining(flags));
  });

  it('the titles that are stored in view.panel are still known', () => {
    const source = filesUnder('src', /\.ts$/).map(read).join('\n');
    expect(names.panels.filter((title: string) => !source.includes(`'${title}'`))).toEqual([]);
  });
});

describe('saved work', () => {
  const seconds = {
    drawing: 30,
    switches: 75,
    'crash-and-liar': 25,
    nodes: 100,
    'fast-forward': 20,
    locks: 2,
    peers: 2,
  };
  it.each(Object.entries(seconds))('%s opens whole', (name, duration) => {
    const saved = readJson(`saved-${name}`);
    expectSavedResults(saved, [pathTo(`saved-${name}.json`), links[name]], duration);
    expect(loadLink(links[name]).document.view).toMatchObject(saved.view);
  });

  it.each(Object.entries<Record<string, number | string>>(readJson('question-links')))(
    '%s sets the same values',
    (link, set) =>
      expect(library.run(link, { maxEvents: 3000 }).measures).toEqual(
        library.run(link, { maxEvents: 3000, set }).measures,
      ),
  );

  it('the chosen nodes of a flowchart decide which call a model', () => {
    const { measures } = library.run({ file: pathTo('flow.mmd'), nodes: { '*': 'model' } }, { seconds: 600 });
    expect(measures['environment.tokens']).toBe(4 * 1300);
  });

  it('tables of attempts keep their accuracy and tokens', async () => {
    const columns = { task: 'aa', answer: 'ee,ff,gg', key: 'hh' };
    const counts = { tasks: 10, attempts: 30, parameters: { accuracy: expect.closeTo(0.6) } };
    expect((await library.attempts(pathTo('wide.csv'), columns)).models).toMatchObject([counts]);
    expect((await library.attempts(pathTo('tokens.csv'))).models).toMatchObject([{ ...counts, tokens: 750 }]);
  });
});

describe('homework', () => {
  const loadOwnLesson = () => loadLesson(readJson('homework/week-six.lesson')).lesson;

  it.each(Object.entries<Record<string, { correct: number }>>(readJson('homework/scores')))(
    'for %s is accepted without the present lessons',
    (id, scores) => {
      const files = Object.keys(scores).map((name) => {
        const fileName = `homework/${id}-${name.slice(-1).toLowerCase()}.result`;
        return { fileName, result: readResult(readJson(fileName)) };
      });
      const { students } = buildRoster(files, id === 'week-six' ? [loadOwnLesson()] : releasedLessons);
      expect(students.map((student) => scoreOf(student, new Map()).correct)).toEqual(
        Object.values(scores).map(({ correct }) => correct),
      );
    },
  );

  it('that was stored is found from the lesson’s link and from its file', () => {
    for (const id of [links.lesson.split('/')[1], packLesson(loadOwnLesson())])
      expect(Object.keys(readJson('storage').localStorage)).toContain(
        `murmuration.lesson-progress.${formerProgressKey(id)}`,
      );
  });
});
