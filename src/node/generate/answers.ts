/** Computes the shipped curves of the questions, the advisor and the Overview. */
import { readFileSync, writeFileSync } from 'node:fs';
import { plan } from '../../analysis/studies/plan.ts';
import { type Sample, sweptValues } from '../../analysis/studies/sweep/sweep.ts';
import { listShippedStudies } from '../../content/advisor/study.ts';
import { type OverviewSamples, overviewStudy } from '../../content/overview/curves.ts';
import { simulatedSystems } from '../../content/overview/systems.ts';
import { answerKey } from '../../content/questions/answers.ts';
import type { Question, Setting } from '../../content/questions/question.ts';
import { presetSettings } from '../../content/questions/setting.ts';
import { questionStudy } from '../../content/questions/study.ts';
import { readAnswers, writeAnswers } from './answerFiles.ts';
import { computeSamples } from '../tools/computeSamples.ts';
import { typicalSeed } from './typical.ts';

const FIRST_SEED = 1;

interface Reuse {
  /** Keeps the points whose first seeds give the same values. */
  changed?: boolean;
  /** Keeps every existing curve. */
  missing?: boolean;
}

const presetsByKey = (question: Question): Map<string, Setting> =>
  new Map(presetSettings(question).map((setting) => [answerKey(question, setting), setting]));

/** Whether every preset has its curve, with all points, and one run of each design still gives the stored value. */
export function areAnswersCurrent(question: Question): boolean {
  const { curves } = readAnswers(question);
  const settings = presetsByKey(question);
  const values = sweptValues(question.axis);
  if (Object.keys(curves).length !== settings.size) return false;
  return [...settings].every(([key, setting]) => {
    const stored = curves[key]?.samples ?? [];
    const study = questionStudy(question, setting);
    const isComplete =
      stored.length === plan(study).cells.length &&
      values.every((value) => stored.some(({ at }) => at === value)) &&
      stored.every(({ outcomes }) => outcomes.length === study.seeds);
    // At the first value, often a lone agent, the designs may have nothing to do.
    const probe = { ...study, vary: { [question.axis.path]: [values[1]] }, seeds: 1 };
    const isStored = ({ design, at, outcomes }: Sample): boolean =>
      stored.some((old) => old.design === design && old.at === at && old.outcomes[0] === outcomes[0]);
    return isComplete && computeSamples(probe, question.scenario.seed).every(isStored);
  });
}

export function updateAnswers(question: Question, reuse: Reuse): void {
  const settings = presetsByKey(question);
  const shipped = readAnswers(question);
  const curves = Object.fromEntries(Object.entries(shipped.curves).filter(([key]) => settings.has(key)));
  for (const [key, setting] of settings) {
    const previous = curves[key]?.samples ?? [];
    if (reuse.missing && previous.length > 0) continue;
    const samples = computeSamples(
      questionStudy(question, setting),
      question.scenario.seed,
      reuse.changed ? previous : [],
    );
    if (JSON.stringify(samples) === JSON.stringify(previous)) continue;
    curves[key] = { samples };
    writeAnswers(question, { seed: shipped.seed, curves });
    console.log(`Updated ${question.id}?${key}`);
  }
  writeAnswers(question, { seed: typicalSeed(question, curves), curves });
}

export function updateAdvisor(reuse: Reuse): void {
  const file = 'src/content/advisor/samples.json';
  const previous: Sample[][] = reuse.changed ? JSON.parse(readFileSync(file, 'utf8')) : [];
  const samples = listShippedStudies().map((study, index) =>
    computeSamples(study, FIRST_SEED, previous[index]),
  );
  writeFileSync(file, `${JSON.stringify(samples)}\n`);
  console.log('Wrote my-task');
}

export function updateOverview(reuse: Reuse): void {
  const file = 'src/content/overview/samples.json';
  const previous: OverviewSamples = reuse.changed ? JSON.parse(readFileSync(file, 'utf8')) : {};
  const entries = simulatedSystems.map((system) => [
    system.id,
    computeSamples(overviewStudy(system), FIRST_SEED, previous[system.id]),
  ]);
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(entries))}\n`);
  console.log('Wrote overview');
}
