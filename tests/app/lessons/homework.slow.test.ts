/**
 * Draws a class that presses whatever the screen offers, and a lecturer who edits in between. Each file is compared
 * with what its student last saw, and the gradebook with a plain model of what was done.
 */
import { range } from 'd3';
import { expect, it } from 'vitest';
import { mysteries, type MysteryId, mysteryIds } from '../../../src/content/mysteries/index.ts';
import { drawCase } from '../../../src/content/mysteries/mystery.ts';
import { Chance } from '../../../src/engine/math/chance.ts';
import type { StudentResult } from '../../../src/app/lessons/store/resultFile.ts';
import type { OpenedLesson } from '../../../src/app/lessons/store/storedProgress.ts';
import type { WorkEvent } from '../../../src/app/lessons/store/work.ts';
import { type Lesson, type Step, toStudentCopy } from '../../../src/teaching/lessons/lesson.ts';
import { encodeLessonFile, packLesson } from '../../../src/teaching/lessons/links.ts';
import { loadLessonFile, loadPackedLesson } from '../../../src/teaching/lessons/load.ts';
import { stubBrowser } from '../fakeBrowser.ts';
import { gossip } from '../session/helpers.ts';

stubBrowser({ editor: () => ({ loadLessonFile, loadPackedLesson }) });
const results = await import('../../../src/app/lessons/results/store/classResults.ts');
const { toGradebook } = await import('../../../src/app/lessons/results/store/grades.ts');
const { verifySolution } = await import('../../../src/app/lessons/results/store/verify.ts');
const drafts = await import('../../../src/app/lessons/store/drafts.ts');
const learner = await import('../../../src/app/lessons/store/learner.ts');
const { openLesson, packLessonFile } = await import('../../../src/app/lessons/store/openLesson.ts');
const { findPlace, SKIPPED } = await import('../../../src/app/lessons/store/progress.ts');
const { listOpenSteps } = await import('../../../src/app/lessons/store/score.ts');
const learners = await import('../../../src/app/lessons/store/storedProgress.ts');
const { chosenText, workOf } = await import('../../../src/app/lessons/store/work.ts');

const pick = <T>(chance: Chance, options: readonly T[]): T => options[chance.below(options.length)];

type Computer = Record<string, string>;
let present: Computer = {};

/** Leaves the page with only what that computer has stored, so it also serves as a reload. */
function sitAt(computer: Computer): void {
  const announce = (key: string) => window.dispatchEvent(Object.assign(new Event('storage'), { key }));
  for (const key of Object.keys(localStorage)) {
    present[key] = localStorage.getItem(key) ?? '';
    localStorage.removeItem(key);
    announce(key);
  }
  present = computer;
  for (const [key, text] of Object.entries(computer)) {
    localStorage.setItem(key, text);
    announce(key);
  }
}

/** The model knows a step by its title, and a question by its first word. The challenge is to use enough agents. */
const stepOf = (title: string): Step => ({
  title,
  playground: { scenario: gossip, commands: [], pinned: [], view: {} },
  controls: ['agents'],
  prediction: { prompt: `${title} wich?`, options: ['a', 'b', 'c'], answer: 0 },
  challenge: challengeOf(20),
});
const challengeOf = (atLeast: number) => ({
  seconds: 1,
  goals: [{ label: 'Agents', kind: 'parameter' as const, id: 'agents', atLeast }],
});
const questionOf = ({ prediction }: Step): string => prediction?.prompt.split(' ')[0] ?? '';
/** The model knows an option by its text. */
const optionOf = ({ prediction }: Step, at?: number): string | undefined =>
  at === undefined ? undefined : (prediction?.options[at] ?? 'Revealed');
const isEnough = (step: Pick<Step, 'challenge'>, agents: number): boolean =>
  agents >= (step.challenge?.goals[0].atLeast ?? Infinity);

class Lecturer {
  readonly computer: Computer = {};
  readonly handedOut: Lesson[] = [];
  /** The latest correct option of each question. */
  readonly keys = new Map<string, string | undefined>();
  private readonly draftId: string;
  private edits = 0;

  constructor() {
    sitAt(this.computer);
    this.draftId = drafts.createDraft({
      title: 'Homework',
      steps: [...['A', 'B', 'C'].map(stepOf), ...mysteryIds.map((mystery) => ({ title: mystery, mystery }))],
    });
    this.share();
  }

  get lesson(): Lesson {
    return new Map(drafts.listDrafts()).get(this.draftId)!.lesson;
  }

  share(): void {
    drafts.handOut(this.lesson);
    this.handedOut.push(this.lesson);
    for (const step of this.lesson.steps)
      this.keys.set(questionOf(step), optionOf(step, step.prediction?.answer));
  }

  edit(chance: Chance): void {
    sitAt(this.computer);
    const { lesson } = this;
    const index = chance.below(lesson.steps.length);
    const step = lesson.steps[index];
    const name = `New${this.edits++}`;
    const save = (change: Partial<Lesson>) => drafts.saveDraft(this.draftId, { ...lesson, ...change });
    const ask = (change: object) =>
      save({ steps: lesson.steps.with(index, { ...step, prediction: { ...step.prediction!, ...change } }) });
    function reword(id: string, prompt: string, isSame: boolean): void {
      ask({ prompt });
      drafts.settleQuestion(id, index, isSame);
    }
    function moveOptions(id: string): void {
      const { options, answer } = step.prediction!;
      ask({ options: [...options.slice(1), options[0]], answer: (answer + 2) % 3 });
      drafts.settleQuestion(id, index, true);
    }
    const taskEdits = step.mystery
      ? [() => save({ steps: lesson.steps.with(index, { ...step, mystery: pick(chance, mysteryIds) }) })]
      : [
          () => moveOptions(this.draftId),
          () => reword(this.draftId, `${questionOf(step)} which, ${name}?`, true),
          () => reword(this.draftId, `${name} which?`, false),
          () => ask({ answer: chance.below(3) }),
          () =>
            save({
              steps: lesson.steps.with(index, { ...step, challenge: challengeOf(10 + chance.below(20)) }),
            }),
        ];
    pick(chance, [
      ...taskEdits,
      () => save({ steps: lesson.steps.toReversed() }),
      () => save({ steps: lesson.steps.toSpliced(index, 0, stepOf(name)) }),
      () => save({ steps: lesson.steps.toSpliced(index, Number(lesson.steps.length > 1)) }),
      () => save({ title: name }),
    ])();
    this.share();
  }
}

/** What was done in one step. */
interface Deeds {
  firstAnswers: Map<string, string | undefined>;
  isSolved: boolean;
  wasHelped: boolean;
  /** By each mystery that the step had when it was seen: the seed, and whether the first answer was right. */
  cases: Map<MysteryId, { seed?: number; isRight?: boolean }>;
}

/** The model of one learner's record. Whoever continues it adds to it. */
interface Sheet {
  /** By the step's title. */
  deeds: Map<string, Deeds>;
  /** The title of the step that was on screen last. */
  place?: string;
}

const sheets = new WeakMap<Computer, Map<string, Sheet>>();

/** What the lesson's steps show of the present learner. */
const readScreen = ({ progressKey, lesson }: OpenedLesson) =>
  workOf(lesson, learners.currentProgress(progressKey)).steps.slice(0, lesson.steps.length);

const describeStep = (work: StudentResult['steps'][number]) => ({
  option: work.answer === SKIPPED ? 'Revealed' : chosenText(work),
  isSolved: work.isSolved === true,
});

class Student {
  /** What was handed in last, and what had been done by then. */
  file?: File;
  /** What the page showed or wrote, each beside what it should have. */
  readonly checks: [actual: unknown, expected: unknown][] = [];
  private deeds = new Map<string, Deeds>();
  readonly name: string;
  private readonly computer: Computer;

  constructor(name: string, computer: Computer) {
    this.name = name;
    this.computer = computer;
    if (!sheets.has(computer)) sheets.set(computer, new Map());
  }

  private sheetOf({ progressKey, lesson }: OpenedLesson): Sheet {
    const all = sheets.get(this.computer)!;
    const id = learners.currentLearner(progressKey);
    const sheet: Sheet = all.get(id) ?? { deeds: new Map() };
    all.set(id, sheet);
    for (const { title, mystery } of lesson.steps) {
      if (!sheet.deeds.has(title))
        sheet.deeds.set(title, {
          firstAnswers: new Map(),
          isSolved: false,
          wasHelped: false,
          cases: new Map(),
        });
      const { cases } = sheet.deeds.get(title)!;
      if (mystery && !cases.has(mystery)) cases.set(mystery, {});
    }
    return sheet;
  }

  /** Opens any version that was handed out, by its link or its file, as the student's or the teacher's copy. */
  private async open(chance: Chance, lecturer: Lecturer): Promise<OpenedLesson> {
    sitAt(this.computer);
    const version = pick(chance, lecturer.handedOut);
    const copy = pick(chance, [version, toStudentCopy(version)]);
    const file = new File([encodeLessonFile(copy)], 'lesson.json');
    return openLesson(chance.flip(0.5) ? packLesson(copy) : await packLessonFile(file));
  }

  /** Presses Continue, Start afresh or Go back to, of which the screen then shows the outcome. */
  private chooseLearner(chance: Chance, opened: OpenedLesson): void {
    const { progressKey, lesson } = opened;
    const earlier = learners.listLearners(progressKey);
    if (chance.flip(0.4)) {
      learner.startAfresh(opened);
      this.checks.push([
        listOpenSteps(lesson, learners.currentProgress(progressKey)),
        range(lesson.steps.length),
      ]);
    } else if (earlier.length > 0 && chance.flip(0.5)) learner.goBackTo(opened, pick(chance, earlier)[0]);
  }

  private workOnStep(chance: Chance, opened: OpenedLesson, index: number): void {
    const step = opened.lesson.steps[index];
    const sheet = this.sheetOf(opened);
    const deeds = sheet.deeds.get(step.title)!;
    const record = (event: WorkEvent) => learner.recordWork(opened, index, event);
    learners.updateProgress(opened, () => ({ step: index, stepId: undefined }));
    sheet.place = step.title;
    const { mystery } = step;
    if (mystery) {
      // Every visit offers a new seed, and only the first may count.
      const own = deeds.cases.get(mystery)!;
      const offered = chance.uint32();
      record({ kind: 'investigated', mystery, work: { seed: offered } });
      own.seed ??= offered;
      this.checks.push([readScreen(opened)[index].cases?.[mystery]?.seed, own.seed]);
      if (chance.flip(0.2)) return;
      const { cause, guilty } = drawCase(mysteries[mystery], own.seed);
      const named = chance.flip(0.5) ? cause : pick(chance, mysteries[mystery].causes);
      const agents = chance.flip(0.7) ? guilty.toReversed() : guilty.map((agent) => agent + 1);
      record({ kind: 'investigated', mystery, work: { first: { cause: named.id, agents } } });
      own.isRight ??= named === cause && agents.every((agent) => guilty.includes(agent));
      return;
    }
    if (readScreen(opened)[index].answer === undefined && chance.flip(0.6)) {
      const answer = chance.flip(0.2) ? SKIPPED : chance.below(3);
      record({ kind: 'answered', answer });
      deeds.firstAnswers.set(questionOf(step), optionOf(step, answer));
    }
    if (chance.flip(0.15)) {
      record({ kind: pick(chance, ['sawHint', 'sawSolution'] as const) });
      deeds.wasHelped ||= !deeds.isSolved;
    }
    if (chance.flip(0.5)) return;
    const agents = 10 + chance.below(20);
    const isSolved = isEnough(step, agents);
    const result = { isSolved, goals: [{ value: agents, isMet: isSolved }] };
    record({ kind: 'checked', settings: '', result, changes: { set: { agents }, actions: [] } });
    deeds.isSolved ||= isSolved;
  }

  /** Works on some steps, and hands in. */
  async work(chance: Chance, lecturer: Lecturer): Promise<void> {
    const opened = await this.open(chance, lecturer);
    const { progressKey, lesson } = opened;
    const { steps } = lesson;
    const { place } = sheets.get(this.computer)?.get(learners.currentLearner(progressKey)) ?? {};
    const resumed = steps[findPlace(lesson, learners.currentProgress(progressKey))];
    if (steps.some(({ title }) => title === place)) this.checks.push([resumed.title, place]);
    this.chooseLearner(chance, opened);
    for (const _ of steps) {
      if (chance.flip(0.1)) this.chooseLearner(chance, opened);
      this.workOnStep(chance, opened, chance.below(steps.length));
    }

    const { deeds } = this.sheetOf(opened);
    const seen = readScreen(opened).map(describeStep);
    this.checks.push([
      seen,
      steps.map((step) => {
        const { firstAnswers, isSolved } = deeds.get(step.title)!;
        return { option: firstAnswers.get(questionOf(step)), isSolved };
      }),
    ]);
    const text = learner.handIn(opened, this.name);
    const result: StudentResult = JSON.parse(text);
    this.checks.push([result.steps.slice(0, steps.length).map(describeStep), seen]);
    this.file = new File([text], this.name);
    this.deeds = structuredClone(deeds);
  }

  /** An answer to the present question counts, or else one to an earlier question. An unseen step does not. */
  expectedRow({ lesson, keys }: Lecturer) {
    const seen = lesson.steps.flatMap((step) => {
      const deeds = this.deeds.get(step.title);
      return deeds && !step.mystery ? { ...deeds, question: questionOf(step) } : [];
    });
    const correct = seen.filter(({ firstAnswers, question }) => {
      const counted = firstAnswers.has(question)
        ? question
        : [...keys.keys()].findLast((one) => firstAnswers.has(one));
      return counted !== undefined && firstAnswers.get(counted) === keys.get(counted);
    });
    const solved = seen.filter(({ isSolved, wasHelped }) => isSolved && !wasHelped);
    const cases = lesson.steps.flatMap(
      ({ title, mystery }) => (mystery && this.deeds.get(title)?.cases.get(mystery)) ?? [],
    );
    const hasMysteries = lesson.steps.some(({ mystery }) => mystery);
    return {
      name: this.name,
      found: hasMysteries ? [cases.filter(({ isRight }) => isRight).length, cases.length] : [],
      correct: correct.length,
      solved: solved.length,
      outOf: [seen.length, seen.length],
    };
  }
}

async function grade(files: readonly File[]) {
  await results.addResultFiles(files);
  const { lesson, students, problems } = results.classStore.getState().roster;
  results.closeResults();
  expect(problems).toEqual([]);
  const runners: Parameters<typeof verifySolution>[3] = {
    findAdjustments: async () => ({}),
    meetsGoals: async (challenge, { scenario }) => isEnough({ challenge }, scenario.agents),
    passesCheck: async () => false,
  };
  const verifications = new Map();
  for (const { result, marks } of students)
    for (const { work, task } of marks)
      if (task && work.isSolved)
        verifications.set(
          task.solutionKey,
          await verifySolution(task.step, work, result.models, runners, new AbortController().signal),
        );
  const [header, ...rows] = toGradebook(lesson!, students, verifications);
  return rows.map((row) => ({
    name: row[0],
    correct: row[1],
    solved: row[2],
    found: row.slice(3, header.indexOf('Times started over')),
    outOf: row.slice(-3, -1),
  }));
}

it.each(range(1, 31))(
  'each file and the gradebook equal what the students saw and did, with seed %i',
  async (seed) => {
    const chance = new Chance(seed, 'class');
    const lecturer = new Lecturer();
    const lab: Computer = {};
    const students = range(5).map((n) => new Student(`Student ${n}`, chance.flip(0.6) ? lab : {}));
    for (const student of [...students, ...range(10).map(() => pick(chance, students))]) {
      await student.work(chance, lecturer);
      if (chance.flip(0.4)) lecturer.edit(chance);
    }
    for (const [actual, wanted] of students.flatMap(({ checks }) => checks)) expect(actual).toEqual(wanted);
    const files = students.map(({ file }) => file!);
    sitAt(lecturer.computer);
    const expected = students.map((student) => student.expectedRow(lecturer));
    expect(await grade(files)).toEqual(expected);
    sitAt({});
    const lessonFiles = lecturer.handedOut.map((version) => new File([encodeLessonFile(version)], 'lesson'));
    expect(await grade([...files, ...lessonFiles.toReversed()])).toEqual(expected);
  },
);
