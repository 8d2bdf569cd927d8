/** Where a team's time goes. Its bar and its headline both read these groups, so they name the same loss. */
import type { FullName } from './fullName.ts';

/** In the order of the bar. The first is the useful work, and the others are losses. */
export const TIME_GROUPS = ['solving', 'mistakes', 'reading', 'overhead', 'faults'] as const;
export type TimeGroupId = (typeof TIME_GROUPS)[number];

/** One use of a team's time. */
export interface TimeUse {
  label: string;
  /** The metric of its percentage. */
  metric: FullName;
  group: TimeGroupId;
  /** What its group is called if the uses with this heading are the group's larger part. */
  heading: string;
  /** Replaces the heading where there is room. */
  longHeading?: string;
  /** Of all agents' time. */
  percent: number;
}

export interface TimeGroup<Use extends TimeUse = TimeUse> {
  id: TimeGroupId;
  percent: number;
  uses: Use[];
  /** The use whose heading names the group, and the percentage of all uses with that heading. */
  main: { use: Use; percent: number };
}

const addUp = (uses: readonly TimeUse[]): number => uses.reduce((sum, { percent }) => sum + percent, 0);

const findLargest = <T extends { percent: number }>(items: readonly T[]): T =>
  items.reduce((largest, item) => (item.percent > largest.percent ? item : largest));

/** `all` must have a use in every group. */
export function groupUses<Use extends TimeUse>(all: readonly Use[]): TimeGroup<Use>[] {
  return TIME_GROUPS.map((id) => {
    const uses = all.filter(({ group }) => group === id);
    const parts = uses.map((use) => ({
      use,
      percent: addUp(uses.filter(({ heading }) => heading === use.heading)),
    }));
    return { id, percent: addUp(uses), uses, main: findLargest(parts) };
  });
}

export const findLargestLoss = <Group extends TimeGroup>(groups: readonly Group[]): Group =>
  findLargest(groups.slice(1));

/** The percentage of its own time that the one lead spends, if all `agents` together spend `percent` on leading. */
export const percentOfLead = (percent: number, agents: number): number => Math.min(100, percent * agents);
