import { range } from 'd3';
import { strToU8, zipSync } from 'fflate';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  gradeTask,
  listCredibleAttempts,
  scoreOf,
  toGradebook,
} from '../../../src/app/lessons/results/store/grades.ts';
import { MAX_FILES, readFiles } from '../../../src/app/lessons/results/store/readFiles.ts';
import { buildRoster, type Student } from '../../../src/app/lessons/results/store/roster.ts';
import { type Runners, verifySolution } from '../../../src/app/lessons/results/store/verify.ts';
import { applySolution, attemptOf, checkChallenge } from '../../../src/app/lessons/store/challenge.ts';
import { applyChanges, type Changes, changesOf } from '../../../src/app/lessons/store/changes.ts';
import { includesResults } from '../../../src/app/lessons/store/handover.ts';
import { hashLessonText, identifyLesson } from '../../../src/app/lessons/store/identity.ts';
import { formerProgressKey } from '../../../src/app/lessons/store/former/upgrade.ts';
import { noProgress } from '../../../src/app/lessons/store/progress.ts';
import {
  encodeResultFile,
  readResult,
  type StudentResult,
} from '../../../src/app/lessons/store/resultFile.ts';
import { describeScore } from '../../../src/app/lessons/store/score.ts';
import { withEvent, type WorkEvent, workOf } from '../../../src/app/lessons/store/work.ts';
import { toFormerForm } from '../../../src/document/links/migrations/formerForm.ts';
import { MODEL_REVISION } from '../../../src/document/links/savedFile.ts';
import { SeriesRun } from '../../../src/app/session/seriesRun.ts';
import {
  type Lesson,
  type Solution,
  type Step,
  toStudentCopy,
} from '../../../src/teaching/lessons/lesson.ts';
import { builtInLessons } from '../../../src/teaching/lessons/library/index.ts';
import { encodeLessonFile, packLesson } from '../../../src/teaching/lessons/links.ts';
import { loadLessonFile, loadPackedLesson } from '../../../src/teaching/lessons/load.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { encodeCsv } from '../../../src/input/csv.ts';
import { connect } from '../../app/session/helpers.ts';
import { read } from '../../helpers/source.ts';
import { challengeOf, crash } from './helpers.ts';

const runners: Runners = {
  findAdjustments: () => Promise.resolve({}),
  async meetsGoals(challenge, attempt, signal) {
    signal.throwIfAborted();
    const run = new SeriesRun(connect(), attempt);
    return (await checkChallenge(challenge, attempt, run, describeCatalog())).isSolved;
  },
  passesCheck: () => Promise.reject(new Error('No exercise is run here.')),
};

type Task = Required<Step> & { challenge: { solution: Required<Solution> } };

const task = challengeOf('gossip') as Task;
const start = task.playground;
const guess = {
  title: 'Guess',
  playground: start,
  prediction: { prompt: 'Which?', options: ['a', 'b'], answer: 1 },
};
const lesson: Lesson = { title: 'Homework', notes: 'Private', steps: [guess, task] };
const solution = { set: task.challenge.solution.set, actions: [] };

const checked = (isSolved: boolean, changes: Changes = solution): WorkEvent => ({
  kind: 'checked',
  settings: JSON.stringify(changes),
  result: { goals: task.challenge.goals.map(() => ({ value: 1, isMet: isSolved })), isSolved },
  changes,
});
const answered = (answer: number): WorkEvent => ({ kind: 'answered', answer });
const workAfter = (...events: WorkEvent[]) =>
  events.reduce(
    (work, event) => withEvent(lesson, work, event.kind === 'answered' ? 0 : 1, event),
    workOf(lesson, noProgress),
  );
const identity = identifyLesson(lesson);
const textOf = (name: string, ...events: WorkEvent[]) =>
  encodeResultFile(name, identity, workAfter(...events));
const resultOf = (name: string, ...events: WorkEvent[]) => readResult(JSON.parse(textOf(name, ...events)));
const studentOf = (result: StudentResult, known = [lesson]): Student =>
  buildRoster([{ fileName: 'a.json', result }], known).students[0];
const verdictOn = ({ marks }: Student, outcome: 'verified' | 'failed' = 'verified') =>
  new Map([[marks[1].task?.solutionKey ?? '', { outcome }]]);
/** A result of another version of the lesson, in which the student answered B and solved the challenge. */
function resultOn(version: Lesson, name = 'A'): StudentResult {
  const work = withEvent(
    version,
    withEvent(version, workOf(version, noProgress), 0, answered(1)),
    1,
    checked(true),
  );
  return readResult(JSON.parse(encodeResultFile(name, identifyLesson(version), work)));
}
const verify = (changes?: Changes, models = MODEL_REVISION, step = task) =>
  verifySolution(step, { solution: changes }, models, runners, new AbortController().signal);

describe('a student’s work', () => {
  it('keeps the first answer, whatever is answered later', () => {
    const work = workAfter(answered(0), answered(1));
    expect(describeScore(lesson, { ...noProgress, answers: { 0: 1 }, work })).toBe(
      'You predicted 0 of 1 correctly.',
    );
  });

  it.each(['sawSolution', 'sawHint'] as const)('is unaided only if %s comes after solving', (kind) => {
    const saw: WorkEvent = { kind };
    const results = [resultOf('A', saw, checked(true)), resultOf('B', checked(true), saw)];
    const students = results.map((result) => studentOf(result));
    expect(students.map((student) => scoreOf(student, verdictOn(students[0])).solved)).toEqual([0, 1]);
  });

  it('is recovered from progress that an earlier release stored', () => {
    const solutions = { 1: applySolution(start, task.challenge.solution) };
    const { steps } = workOf(lesson, { step: 2, answers: { 0: 1 }, solved: { 1: true }, solutions });
    expect(steps).toMatchObject([{ answer: 1 }, { isSolved: true, solution }]);
  });

  it('was stored under the same key in every revision of the models', () => {
    // Under revision 2, runs had no ids yet.
    const steps = lesson.steps.map((step) => ({
      ...step,
      playground: toFormerForm(step.playground) as typeof step.playground,
    }));
    const later = [MODEL_REVISION, MODEL_REVISION + 1].map((models) => packLesson({ ...lesson, models }));
    const ids = [packLesson({ ...lesson, steps, models: 2 }), ...later];
    expect(new Set(ids.map(formerProgressKey))).toEqual(new Set([hashLessonText(ids[0])]));
    expect(formerProgressKey(packLesson({ ...lesson, title: 'Other' }))).not.toBe(hashLessonText(ids[0]));
  });

  it('is handed in with the revision under which it was solved', () => {
    const { steps } = workAfter(checked(true));
    const earlier = withEvent(
      lesson,
      workOf(lesson, { ...noProgress, work: { steps, restarts: 0 } }),
      0,
      answered(1),
    );
    expect(JSON.parse(encodeResultFile('A', identity, earlier)).models).toBe(2);
    expect(resultOf('A', checked(true)).models).toBe(MODEL_REVISION);
  });
});

describe('a challenge', () => {
  const challenges = builtInLessons.flatMap(({ lesson: { steps } }) =>
    steps.filter((step) => step.challenge),
  );

  it.each(challenges as Task[])('“$title” allows its own solution', (step) => {
    const attempt = attemptOf(step.playground, applySolution(step.playground, step.challenge.solution));
    expect(applyChanges(step, step.playground, changesOf(step, step.playground, attempt))).toEqual(attempt);
  });

  it('ignores settings and actions that it does not list', () => {
    const step = { controls: ['protocol.fanout'], actions: false };
    const set = { agents: 3, 'protocol.fanout': 7, protocol: { id: 'flooding' }, seed: 9 };
    const { scenario, actions } = applyChanges(step, start, { set, actions: crash(1, 0) });
    expect(scenario).toEqual({ ...start.scenario, protocol: { ...start.scenario.protocol, fanout: 7 } });
    expect(actions).toEqual([]);
  });

  it('ignores a change of a parameter that is passed as an action', () => {
    const actions: Command[] = [{ time: 0, do: 'set', path: 'network.loss', value: 0 }, ...crash(1, 0)];
    expect(applyChanges({ controls: [] }, start, { set: {}, actions }).actions).toEqual(crash(1, 0));
  });
});

describe('verifying', () => {
  it('runs the solution again, and does not trust the file', async () => {
    expect(await verify(solution)).toEqual({ outcome: 'verified' });
    expect(await verify({ set: {}, actions: [] })).toEqual({ outcome: 'failed' });
    expect(await verify(solution, MODEL_REVISION, { ...task, controls: [] })).toEqual({ outcome: 'failed' });
  });

  it('runs a solution that holds a graph of 72 kB', async () => {
    const step = {
      ...task,
      controls: ['topology'],
      challenge: { ...task.challenge, goals: [task.challenge.goals[0]] },
    };
    async function outcomeWith(edges: readonly string[]): Promise<string> {
      const graph = edges.join('').repeat(84);
      expect(graph.length).toBeGreaterThan(72_000);
      const set = { topology: { id: 'given', graph } };
      const { work } = studentOf(resultOf('A', checked(true, { set, actions: [] }))).marks[1];
      return (await verify(work.solution, MODEL_REVISION, step)).outcome;
    }
    const ring = range(6).map((at) => `${'node'.repeat(20)}${at} ${'node'.repeat(20)}${(at + 1) % 6}\n`);
    expect([await outcomeWith(ring), await outcomeWith([...ring, 'cut off\n'])]).toEqual([
      'verified',
      'failed',
    ]);
  });

  it('credits a solution from earlier models if it passes, and never fails it', async () => {
    expect(await verify(solution, MODEL_REVISION - 1)).toEqual({ outcome: 'verified' });
    expect(await verify({ set: {}, actions: [] }, MODEL_REVISION - 1)).toMatchObject({
      outcome: 'not verified',
    });
  });

  it('never fails a solution that it could not run', async () => {
    const invalid = { set: { [task.controls[0]]: 'many' }, actions: [] };
    for (const outcome of [verify(undefined), verify(invalid)])
      expect(await outcome).toEqual({ outcome: 'not verified', reason: expect.any(String) });
  });

  it('never fails a solution that ran out of time', async () => {
    const timeout = vi.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(AbortSignal.abort());
    onTestFinished(() => timeout.mockRestore());
    expect(await verify(solution)).toEqual({ outcome: 'not verified', reason: 'It ran for more than 60 s.' });
  });

  it('plots an attempt inside the goals only for a verified solution', () => {
    const challenge = {
      seconds: 1,
      goals: [{ label: 'Agents', kind: 'parameter' as const, id: 'agents', atMost: 5 }],
    };
    const attempts = [9, 4, 3].map((value, at) => ({
      number: at + 1,
      settings: '',
      values: [value],
      isSolved: value === 3,
    }));
    const student = studentOf({
      ...resultOf('A'),
      steps: [{}, { ...resultOf('A', checked(true)).steps[1], attempts }],
    });
    const plotted = (outcome: 'verified' | 'failed') =>
      listCredibleAttempts(challenge, student.marks[1], verdictOn(student, outcome));
    expect(plotted('failed')).toEqual([attempts[0]]);
    expect(plotted('verified')).toEqual(attempts);
  });

  it('counts a claim as solved only once it is verified', () => {
    expect(gradeTask(studentOf(resultOf('A', checked(true))).marks[1], new Map()).label).toBe(
      'Still to be graded',
    );
  });
});

describe('a class’s files', () => {
  it.each(builtInLessons)(
    'answer the student’s copy of $id as they do the lesson',
    ({ lesson: original }) => {
      const copy = loadPackedLesson(packLesson(toStudentCopy(original))).lesson;
      expect(identifyLesson(copy)).toEqual(identifyLesson(original));
    },
  );

  it('open from an archive, and each that cannot is named', async () => {
    const ada = textOf('Student 10', answered(1));
    const entries = {
      'a.json': ada,
      'copy.json': ada.replaceAll('\n', '\r\n'),
      'folder/b.json': `\uFEFF${textOf('Student 9', answered(0))}`,
      'cut.json': ada.slice(0, 100),
      'other.json': encodeResultFile('Student 4', { ...identity, title: 'Other' }, workAfter()),
      'lesson.json': encodeLessonFile(lesson),
      '__MACOSX/._a.json': 'x',
    };
    const zip = zipSync(
      Object.fromEntries(Object.entries(entries).map(([name, text]) => [name, strToU8(text)])),
    );
    const { results, problems, lessonFiles } = await readFiles([new File([zip], 'class.zip')]);
    const roster = buildRoster(results, [lesson]);
    expect(lessonFiles.map(({ name }) => name)).toEqual(['lesson.json']);
    expect(roster.students.map(({ result }) => result.name)).toEqual(['Student 9', 'Student 10']);
    expect([...problems, ...roster.problems].map(({ fileName, text }) => `${fileName}: ${text}`)).toEqual([
      expect.stringMatching(/^cut.json: damaged/),
      expect.stringMatching(/^copy.json: a duplicate of a.json/),
      expect.stringMatching(/^other.json: from another lesson/),
    ]);
  });

  it('keep both students of a repeated path, and a name without the UTF-8 flag', async () => {
    const zip = Buffer.from(zipSync({ 'Zoë.json': strToU8(textOf('A')), 'Zoö.json': strToU8(textOf('B')) }));
    for (let at = zip.indexOf('Zoö'); at >= 0; at = zip.indexOf('Zoö')) zip.write('Zoë', at);
    // The flags of an entry in the central directory start 8 bytes after its signature.
    for (let at = zip.indexOf('PK\x01\x02'); at >= 0; at = zip.indexOf('PK\x01\x02', at + 1)) zip[at + 9] = 0;
    const { results } = await readFiles([new File([zip], 'class.zip')]);
    expect(results.map(({ fileName, result }) => `${fileName} ${result.name}`)).toEqual([
      'Zoë.json A',
      'Zoë.json B',
    ]);
  });

  describe('of a handwritten lesson without ids', () => {
    const reworded = {
      ...lesson,
      steps: [{ ...guess, prediction: { ...guess.prediction, prompt: 'Wich?' } }, task],
    };
    const reseeded = { ...task, playground: { ...start, scenario: { ...start.scenario, seed: 99 } } };
    const versions = [lesson, reworded, { ...lesson, steps: [guess, reseeded] }];
    const files = versions.map((version, index) => ({
      fileName: `${index}.json`,
      result: resultOn(version, `${index}`),
    }));

    it('share a gradebook across a correction, each graded on its own version', () => {
      const { students, problems } = buildRoster(files, versions);
      expect(problems).toEqual([]);
      expect(students.map(({ marks }) => marks[0].prediction?.isCorrect)).toEqual([true, true, true]);
      expect(students.map(({ marks }) => marks[1].task?.step)).toEqual([task, task, reseeded]);
    });

    it('leave out only the steps whose version is missing', () => {
      const { students, problems } = buildRoster(files, [lesson]);
      expect(students.map((student) => scoreOf(student, new Map()))).toMatchObject([
        { correct: 1, predictions: 1, tasks: 1 },
        { correct: 0, predictions: 0, tasks: 1 },
        { correct: 1, predictions: 1, tasks: 0 },
      ]);
      expect(gradeTask(students[2].marks[1], new Map()).label).toBe('Earlier version');
      expect(problems.map(({ fileName }) => fileName)).toEqual(['1.json', '2.json']);
    });
  });

  describe('of a lesson with ids', () => {
    const versionWith = (revision: number, change: object): Lesson => ({
      ...lesson,
      id: 'own',
      revision,
      steps: [
        { ...guess, prediction: { ...guess.prediction, id: 'q', options: ['a', 'b', 'c'], ...change } },
        task,
      ],
    });

    it.each([
      { options: ['b', 'a', 'c'], answer: 0, mark: { answer: 0, isCorrect: true } },
      { options: ['b', 'a', 'c'], answer: 1, mark: { answer: 0, isCorrect: false } },
      { options: ['a', 'B', 'c'], answer: 1, mark: { answer: 1, isCorrect: true } },
      { options: ['B.', 'A.', 'c'], answer: 0, mark: { answer: 0, isCorrect: true } },
      { options: ['a', 'c'], answer: 1, mark: undefined },
    ])('follow the chosen option to $options, where $answer is correct', ({ mark, ...change }) => {
      const { marks } = studentOf(resultOn(versionWith(1, {})), [versionWith(2, change)]);
      expect(marks[0].prediction).toEqual(mark && { ...mark, isReplaced: false });
    });

    it('are graded on the earlier version if the chosen option is gone', () => {
      const before = versionWith(1, { answer: 0 });
      const { marks } = studentOf(resultOn(before), [
        versionWith(2, { options: ['a', 'c'], answer: 1 }),
        before,
      ]);
      expect(marks[0].prediction).toEqual({ answer: 1, isCorrect: false, isReplaced: true });
    });

    it('are reported if the lecturer’s copy is from before a correction', () => {
      const [before, after] = [versionWith(1, { answer: 0 }), versionWith(2, { answer: 1 })];
      const problemsOf = (own: Lesson, lecturers: Lesson) =>
        buildRoster([{ fileName: 'a.json', result: resultOn(own) }], [lecturers]).problems;
      expect(problemsOf(after, before)).toMatchObject([{ text: expect.stringContaining('a later version') }]);
      expect(problemsOf(before, after)).toEqual([]);
    });
  });

  it('share a verdict only for the same solution on the same models', () => {
    const solved = resultOf('A', checked(true));
    const others = [
      { ...solved, name: 'B' },
      { ...solved, models: 1 },
      resultOf('A', checked(true, { set: {}, actions: [] })),
    ];
    const verdict = verdictOn(studentOf(solved));
    expect(others.map((result) => gradeTask(studentOf(result).marks[1], verdict).isVerified)).toEqual([
      true,
      false,
      false,
    ]);
  });

  it('show signs of a retake', () => {
    const starts = { A: ['x', 1], B: ['x', 2], C: ['y', 3], D: ['x', 1], a: ['z', 1] } as const;
    const files = Object.entries(starts).map(([name, [browser, number]]) => ({
      fileName: name,
      result: { ...resultOf(name), start: { browser, number } },
    }));
    const { students } = buildRoster(files, [lesson]);
    expect(Object.fromEntries(students.map(({ fileName, remarks }) => [fileName, remarks]))).toEqual({
      A: ['another file has this name', 'the same start as D'],
      a: ['another file has this name'],
      B: ['second start on this computer'],
      C: ['3rd start on this computer', 'another start on this computer was not handed in'],
      D: ['the same start as A'],
    });
  });

  it('of version 1 still answer their stored lesson', async () => {
    const [lessonFile, resultFile] = ['lesson.json', 'result-v1.json'].map(
      (name) => new File([read(`tests/teaching/lessons/stored/${name}`)], name),
    );
    const { lesson: stored } = await loadLessonFile(lessonFile);
    const { results, problems } = await readFiles([resultFile]);
    const roster = buildRoster(results, [stored]);
    expect([...problems, ...roster.problems]).toEqual([]);
    const verified = verdictOn(roster.students[0]);
    expect(encodeCsv(toGradebook(stored, roster.students, verified)).split('\n')[1]).toBe(
      'Student 1,1,1,1,B,1,Solved,after solving,2,result-v1.json,0,1,1,',
    );
  });

  it('are told from other files that are dropped on Lessons', async () => {
    const trace = new File(['{"resourceSpans": []}'], 'trace.json');
    const result = new File([textOf('A')], 'a.json');
    expect(await includesResults([trace, trace], true)).toBe(false);
    expect(await includesResults([new File([''], 'empty.json'), result], true)).toBe(true);
    const archive = [new File([''], 'class.zip')];
    expect([await includesResults(archive, true), await includesResults(archive, false)]).toEqual([
      true,
      false,
    ]);
  });

  it('are refused past the limit', async () => {
    const files = Array.from({ length: MAX_FILES + 1 }, () => new File([''], 'a.json'));
    await expect(readFiles(files)).rejects.toThrow('at most 2,000');
  });

  it('give a gradebook in which a name stays text', () => {
    const result = resultOf('=1+1, é', answered(1), checked(false));
    expect(encodeCsv(toGradebook(lesson, [studentOf(result)], new Map())).split('\n')).toEqual([
      '\uFEFFName,Correct predictions (of 1),Solved unaided (of 1),Times started over,Step 1 answer,Step 1 correct,' +
        'Step 2 result,Step 2 saw the solution,Step 2 attempts,File,Hints used,Predictions that count,Tasks that count,Remarks',
      `"'=1+1, é",1,0,0,B,1,Not solved,,1,a.json,0,1,1,`,
      '',
    ]);
  });
});
