/** The team's timesheet. Every agent is always at exactly one use of time, so the uses add up to all of it. */
import type { Hue } from '../../../../contract/frame.ts';
import type { FullName } from '../../../../contract/fullName.ts';
import type { Host } from '../../../../contract/host.ts';
import type { TimeUse } from '../../../../contract/timeUses.ts';

interface UseInfo extends Pick<TimeUse, 'label' | 'group' | 'heading' | 'longHeading'> {
  colour: Hue;
  /** Completes "Percentage of the agents' time". */
  meaning: string;
  /** Completes "Its agents spend 40% of their time". */
  phrase: string;
}

/** The useful one comes first. */
export const USES = {
  solving: {
    label: 'Solving',
    group: 'solving',
    heading: 'Solving',
    colour: 'blue',
    meaning: 'spent on work that solves its task',
    phrase: 'solving tasks',
  },
  slips: {
    label: 'Slips',
    group: 'mistakes',
    heading: 'Mistakes',
    colour: 'paleBlue',
    meaning: 'spent on work that fails despite the right method',
    phrase: 'on slips with the right method',
  },
  guesses: {
    label: 'Wrong guesses',
    group: 'mistakes',
    heading: 'Mistakes',
    colour: 'paleWrong',
    meaning: 'spent on work that fails with a wrongly guessed method',
    phrase: 'on wrong guesses',
  },
  misled: {
    label: 'Wrong notes',
    group: 'mistakes',
    heading: 'Mistakes',
    colour: 'wrong',
    meaning: 'spent on work that fails by following a wrong note',
    phrase: 'following wrong notes',
  },
  context: {
    label: 'Context',
    group: 'overhead',
    heading: 'Context',
    longHeading: 'Loading context',
    colour: 'ochre',
    meaning: 'spent before each task on going through all the kinds of task that an agent keeps in mind',
    phrase: 'going through their context',
  },
  reading: {
    label: 'Reading',
    group: 'reading',
    heading: 'Reading',
    colour: 'pink',
    meaning: 'spent reading messages while a task waits',
    phrase: 'reading reports',
  },
  protection: {
    label: 'Protection',
    group: 'faults',
    heading: 'Protection',
    colour: 'green',
    meaning: 'spent checking reports and keeping a standby up to date',
    phrase: 'on checks and standby',
  },
  leading: {
    label: 'Leading',
    group: 'overhead',
    heading: 'Waiting',
    colour: 'purple',
    meaning: 'spent briefing workers',
    phrase: 'briefing workers',
  },
  waiting: {
    label: 'Waiting',
    group: 'overhead',
    heading: 'Waiting',
    colour: 'paleGrey',
    meaning: 'spent without a task',
    phrase: 'waiting for a task',
  },
  down: {
    label: 'Down',
    group: 'faults',
    heading: 'Down',
    colour: 'ink',
    meaning: 'lost to crashes, with the work that they cut short',
    phrase: 'down',
  },
} satisfies Record<string, UseInfo>;

export type Use = keyof typeof USES;
export const USE_IDS = Object.keys(USES) as Use[];

/** The id of the metric of a use: "timeReading". */
export const metricOf = (use: Use): string => `time${use[0].toUpperCase()}${use.slice(1)}`;

/** Every use, with the percentage that `read` gives it. */
export const listUses = (read: (use: Use, metric: FullName) => number): (TimeUse & { id: Use })[] =>
  USE_IDS.map((id) => {
    const { label, group, heading, longHeading }: UseInfo = USES[id];
    const metric: FullName = `environment.${metricOf(id)}`;
    return { id, label, group, heading, longHeading, metric, percent: read(id, metric) };
  });

/** Whether it is the work on a task itself, whatever its outcome. */
export const isWork = (use: Use): boolean =>
  use === 'solving' || use === 'slips' || use === 'guesses' || use === 'misled';

export interface Timesheet {
  /** By agent: what it does now, and since when. */
  doing: Use[];
  since: Float64Array;
  /** The seconds of all agents, without what they are doing now. */
  booked: Record<Use, number>;
}

export const createTimesheet = (n: number): Timesheet => ({
  doing: new Array<Use>(n).fill('waiting'),
  since: new Float64Array(n),
  booked: Object.fromEntries(USE_IDS.map((use) => [use, 0])) as Record<Use, number>,
});

export function turnTo({ doing, since, booked }: Timesheet, { now }: Host, agent: number, use: Use): void {
  booked[doing[agent]] += now - since[agent];
  doing[agent] = use;
  since[agent] = now;
}

/** The seconds that all agents have spent on a use until now. */
export function secondsOn({ doing, since, booked }: Timesheet, { now }: Host, use: Use): number {
  return doing.reduce((sum, its, agent) => (its === use ? sum + now - since[agent] : sum), booked[use]);
}
