/** Draws a class and a lecturer who edits in between, and compares the gradebook with a plain model of what each did. */
import { range } from 'd3';
import { expect, it } from 'vitest';
import { Chance } from '../../../src/engine/math/chance.ts';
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
const versions = await import('../../../src/app/lessons/store/handedOut.ts');
const { identifyLesson } = await import('../../../src/app/lessons/store/identity.ts');
const { openLesson, packLessonFile } = await import('../../../src/app/lessons/store/openLesson.ts');
const { SKIPPED } = await import('../../../src/app/lessons/store/progress.ts');
const { encodeResultFile } = await import('../../../src/app/lessons/store/resultFile.ts');
const { beginSitting } = await import('../../../src/app/lessons/store/sitting.ts');
const learners = await import('../../../src/app/lessons/store/storedProgress.ts');
const { shownAnswer, workOf } = await import('../../../src/app/lessons/store/work.ts');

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
    this.draftId = drafts.createDraft({ title: 'Homework', steps: ['A', 'B', 'C'].map(stepOf) });
    this.share();
  }

  get lesson(): Lesson {
    return new Map(drafts.listDrafts()).get(this.draftId)!.lesson;
  }

  share(): void {
    versions.handOut(this.lesson);
    this.handedOut.push(this.lesson);
    for (const step of this.lesson.steps)
      this.keys.set(questionOf(step), optionOf(step, step.prediction!.answer));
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
      versions.settleQuestion(id, index, isSame);
    }
    function moveOptions(id: string): void {
      const { options, answer } = step.prediction!;
      ask({ options: [...options.slice(1), options[0]], answer: (answer + 2) % 3 });
      versions.settleQuestion(id, index, true);
    }
    pick(chance, [
      () => moveOptions(this.draftId),
      () => reword(this.draftId, `${questionOf(step)} which, ${name}?`, true),
      () => reword(this.draftId, `${name} which?`, false),
      () => ask({ answer: chance.below(3) }),
      () =>
        save({ steps: lesson.steps.with(index, { ...step, challenge: challengeOf(10 + chance.below(20)) }) }),
      () => save({ steps: lesson.steps.toReversed() }),
      () => save({ steps: lesson.steps.toSpliced(index, 0, stepOf(name)) }),
      () => save({ steps: lesson.steps.toSpliced(index, Number(lesson.steps.length > 1)) }),
      () => save({ title: name }),
    ])();
    this.share();
  }
}

/** What a student did in one step. */
interface Deeds {
  firstAnswers: Map<string, string | undefined>;
  /** What the step may show as chosen, by question. */
  chosen: Map<string, (string | undefined)[]>;
  isSolved: boolean;
  wasHelped: boolean;
}

class Student {
  readonly deeds = new Map<string, Deeds>();
  /** The questions for which the page showed an option that the student did not choose. */
  readonly wronglyShown: string[] = [];
  private learner?: string;
  readonly name: string;
  private readonly computer: Computer;

  constructor(name: string, computer: Computer) {
    this.name = name;
    this.computer = computer;
  }

  /** Opens any version that was handed out, by its link or its file, as the student's or the teacher's copy. */
  async open(chance: Chance, lecturer: Lecturer) {
    sitAt(this.computer);
    const version = pick(chance, lecturer.handedOut);
    const copy = pick(chance, [version, toStudentCopy(version)]);
    const file = new File([encodeLessonFile(copy)], 'lesson.json');
    const opened = await openLesson(chance.flip(0.5) ? packLesson(copy) : await packLessonFile(file));
    if (learners.currentLearner(opened.progressKey) !== this.learner)
      learners.switchLearner(opened.progressKey, this.learner);
    this.learner ??= learners.currentLearner(opened.progressKey);
    for (const { title } of version.steps)
      if (!this.deeds.has(title))
        this.deeds.set(title, {
          firstAnswers: new Map(),
          chosen: new Map(),
          isSolved: false,
          wasHelped: false,
        });
    return opened;
  }

  async work(chance: Chance, lecturer: Lecturer): Promise<void> {
    const opened = await this.open(chance, lecturer);
    const isPresenting = chance.flip(0.4);
    const sitting = beginSitting(opened, isPresenting);
    for (const [index, step] of opened.lesson.steps.entries()) {
      const deeds = this.deeds.get(step.title)!;
      const question = questionOf(step);
      const shown = () =>
        optionOf(step, shownAnswer(opened.lesson, learners.currentProgress(opened.progressKey), index));
      const chosen = deeds.chosen.get(question) ?? [];
      if (![undefined, ...chosen].includes(shown())) this.wronglyShown.push(question);
      const choice = chance.flip(0.2) ? SKIPPED : chance.below(3);
      if (index === 0 || chance.flip(0.5)) {
        sitting.answer(index, choice);
        if (!deeds.firstAnswers.has(question)) deeds.firstAnswers.set(question, optionOf(step, choice));
        deeds.chosen.set(question, [...chosen, optionOf(step, choice)]);
        if (!isPresenting && shown() !== optionOf(step, choice)) this.wronglyShown.push(question);
      }
      if (chance.flip(0.15)) {
        sitting.record(index, { kind: pick(chance, ['sawHint', 'sawSolution'] as const) });
        deeds.wasHelped ||= !deeds.isSolved;
      }
      if (chance.flip(0.5)) continue;
      const agents = 10 + chance.below(20);
      const isSolved = isEnough(step, agents);
      const result = { isSolved, goals: [{ value: agents, isMet: isSolved }] };
      sitting.record(index, {
        kind: 'checked',
        settings: '',
        result,
        changes: { set: { agents }, actions: [] },
      });
      deeds.isSolved ||= isSolved;
    }
    if (chance.flip(0.2)) sitting.startOver();
  }

  async handIn(chance: Chance, lecturer: Lecturer): Promise<File> {
    const { progressKey, lesson } = await this.open(chance, lecturer);
    const work = workOf(lesson, learners.currentProgress(progressKey));
    return new File([encodeResultFile(this.name, identifyLesson(lesson), work)], this.name);
  }

  /** An answer to the present question counts, or else one to an earlier question. An unseen step does not. */
  expectedRow({ lesson, keys }: Lecturer) {
    const seen = lesson.steps.flatMap((step) => {
      const deeds = this.deeds.get(step.title);
      return deeds ? { ...deeds, question: questionOf(step) } : [];
    });
    const correct = seen.filter(({ firstAnswers, question }) => {
      const counted = firstAnswers.has(question)
        ? question
        : [...keys.keys()].findLast((one) => firstAnswers.has(one));
      return counted !== undefined && firstAnswers.get(counted) === keys.get(counted);
    });
    const solved = seen.filter(({ isSolved, wasHelped }) => isSolved && !wasHelped);
    return {
      name: this.name,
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
  const [, ...rows] = toGradebook(lesson!, students, verifications);
  return rows.map((row) => ({ name: row[0], correct: row[1], solved: row[2], outOf: row.slice(-3, -1) }));
}

it.each(range(1, 31))('the gradebook equals what each student did, with seed %i', async (seed) => {
  const chance = new Chance(seed, 'class');
  const lecturer = new Lecturer();
  const lab: Computer = {};
  const students = range(5).map((n) => new Student(`Student ${n}`, chance.flip(0.6) ? lab : {}));
  for (const student of [...students, ...range(10).map(() => pick(chance, students))]) {
    await student.work(chance, lecturer);
    if (chance.flip(0.4)) lecturer.edit(chance);
  }
  expect(students.flatMap(({ wronglyShown }) => wronglyShown)).toEqual([]);
  const files: File[] = [];
  for (const student of students) files.push(await student.handIn(chance, lecturer));
  sitAt(lecturer.computer);
  const expected = students.map((student) => student.expectedRow(lecturer));
  expect(await grade(files)).toEqual(expected);
  sitAt({});
  const lessonFiles = lecturer.handedOut.map((version) => new File([encodeLessonFile(version)], 'lesson'));
  expect(await grade([...files, ...lessonFiles.toReversed()])).toEqual(expected);
});
