import { useEffectEvent, useLayoutEffect } from 'react';
import { useStore } from 'zustand';
import type { MysteryId } from '../../../content/mysteries/index.ts';
import { lessonLink } from '../../../teaching/lessons/links.ts';
import { showNotice } from '../../common/store/notices.ts';
import { replaceHash, routeStore } from '../../common/store/route.ts';
import { type CaseWork, drawSeed } from '../store/cases.ts';
import { practise, recordSize, recordWork } from '../store/learner.ts';
import type { StepWork } from '../store/progress.ts';
import type { Learner } from '../useLearner.ts';
import type { PlayerProps } from '../usePosition.ts';

/** The case that a step shows: the learner's graded one, or one for practice. */
export interface ShownCase {
  mystery: MysteryId;
  seed: number;
  /** The learner's answers to it. Absent in practice. */
  graded?: CaseWork;
  /** The numbers of agents that they have tried. */
  sizes: readonly number[];
  record(work: CaseWork): void;
  recordSize(agents: number): void;
  /** Turns to the case of this seed for practice, or without one back to the graded case. */
  practise(seed?: number): void;
}

const isSeed = (text: string): boolean => /^\d{1,10}$/.test(text) && Number(text) < 2 ** 32;

/** Draws the learner's case, and takes a shared one from the link. Undefined unless the step has a mystery. */
export function useShownCase(opened: PlayerProps, learner: Learner, work: StepWork): ShownCase | undefined {
  const { id, lesson, sharedCase } = opened;
  const { index, progress } = learner;
  const mystery = lesson.steps.at(index)?.mystery;
  const own = mystery && work.cases?.[mystery];
  const record = (added: CaseWork): void =>
    mystery && recordWork(opened, index, { kind: 'investigated', mystery, work: added }, learner.id);

  const visit = useStore(routeStore, (route) => route.visit);
  const openSharedCase = useEffectEvent((text: string) => {
    if (mystery && text === 'own') practise(opened, index);
    else if (mystery && isSeed(text)) practise(opened, index, Number(text));
    else showNotice({ id: 'lesson-case', text: `This step has no case “${text.slice(0, 20)}”.` });
    // A reload must not undo Back to your graded case.
    replaceHash(lessonLink(id, index + 1));
  });
  useLayoutEffect(() => {
    if (sharedCase !== undefined) openSharedCase(sharedCase);
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- the same link may be opened again
  }, [sharedCase, visit]);
  // Before the first paint, so that the step never appears without a case.
  useLayoutEffect(() => {
    if (own && own.seed === undefined) record({ seed: drawSeed() });
  });

  const { practiceSeed, sizes } = progress.casebooks?.[work.id ?? ''] ?? {};
  const seed = practiceSeed ?? own?.seed;
  if (!mystery || seed === undefined) return undefined;
  return {
    mystery,
    seed,
    graded: practiceSeed === undefined ? own : undefined,
    sizes: sizes?.[seed] ?? [],
    record,
    recordSize: (agents) => recordSize(opened, index, seed, agents),
    practise: (other) => practise(opened, index, other),
  };
}
