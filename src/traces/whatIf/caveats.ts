/** What a trace leaves open about its time, in sentences that stand beside every replay and ranking. */
import { group } from 'd3';
import { listSome } from '../../input/report.ts';
import { formatDuration } from '../display.ts';
import { subtract, totalLength, union } from '../intervals.ts';
import type { Replayer } from './replayer.ts';

/** Less than this share of the working time is not worth a sentence. */
const MIN_SHARE = 0.05;

export function listCaveats({ trace: { steps, spans, hasLinks }, targets, timing }: Replayer): string[] {
  const caveats: string[] = [];
  const mention = (seconds: number, describe: (time: string) => string): void => {
    if (seconds > MIN_SHARE * totalLength(timing.active)) caveats.push(describe(formatDuration(seconds)));
  };
  const doubtful = [...steps.keys()].filter((step) => steps[step].mayIncludeWait);
  for (const [kind, own] of group(doubtful, (step) => steps[step].kind)) {
    const names = listSome([...new Set(own.map((step) => targets.list[targets.ofStep[step]].name))], 3);
    const wait = kind === 'tool' ? 'waiting for approval' : 'a pause';
    mention(
      totalLength(union(own.map((step) => steps[step]))),
      (time) => `The log cannot tell work from ${wait} in ${time} of ${names}, so that time is not ranked.`,
    );
  }
  mention(
    timing.otherWait,
    (time) => `Waiting for timers, or for work that is not in the log, takes ${time}.`,
  );
  mention(timing.unaccounted, (time) => `Nothing in the trace accounts for ${time}.`);
  mention(
    totalLength(union(steps.filter(({ isDetached }) => isDetached))),
    (time) => `The run did not wait for ${time} of work that outlasted it.`,
  );
  const prompts = union(steps.filter(({ span }) => hasLinks && spans[span].kind === 'human'));
  mention(
    totalLength(prompts) - totalLength(subtract(prompts, timing.active)),
    (time) => `The user is assumed to have waited for ${time} of work in the background.`,
  );
  return caveats;
}
