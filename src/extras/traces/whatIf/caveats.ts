/** What a trace leaves open about its time, in sentences that stand beside every replay and ranking. */
import { group } from 'd3';
import { listSome } from '../../../input/report.ts';
import { formatDuration } from '../display.ts';
import { subtract, totalLength, union } from '../intervals.ts';
import { MAIN_AGENT } from '../model.ts';
import { nameTarget } from './describe.ts';
import { RANKED_SPEED, type Replayer, type Saving } from './replayer.ts';
import { isFailedRequest } from './throttling.ts';

/** Less than this share of the working time is not worth a sentence. */
const MIN_SHARE = 0.05;

/** Subagents that run side by side each save little alone, so the ranking would hide what they save together. */
function describeSubagents(replayer: Replayer, savings: readonly Saving[]): string[] {
  const { trace, targets } = replayer;
  const subagents = [...targets.list.entries()].filter(
    ([, { kind, name }]) => kind === 'agent' && name !== MAIN_AGENT,
  );
  if (!trace.hasLinks || subagents.length < 2) return [];
  const speeds = new Map(subagents.map(([target]) => [target, RANKED_SPEED]));
  const saved = trace.length - replayer.replay({ speeds, concurrency: 0, parallel: [] }).seconds.high;
  const isBest = savings.every(({ seconds }) => saved > (1 + MIN_SHARE) * seconds);
  return isBest
    ? [`Making all subagents twice as fast saves ${formatDuration(saved)}, more than any one change.`]
    : [];
}

export function listCaveats(replayer: Replayer, savings: readonly Saving[] = replayer.rank()): string[] {
  const { trace, targets, timing } = replayer;
  const { steps, spans, hasLinks } = trace;
  const caveats = describeSubagents(replayer, savings);
  const passedOver = savings.find(({ seconds }) => seconds > savings[0].seconds);
  if (passedOver)
    caveats.push(
      `Making ${nameTarget(passedOver)} twice as fast may save more, but its time may include waiting.`,
    );
  if (
    trace.format === 'atif' &&
    spans.some(({ kind, hasUnrecordedTools }) => kind === 'tool' || hasUnrecordedTools)
  )
    caveats.push('The log counts a tool’s time as part of a model call, so a faster model saves less.');
  if (
    replayer.throttled.size > 0 &&
    savings.some(({ seconds, atMost }) => atMost - seconds > MIN_SHARE * atMost)
  )
    caveats.push(
      'Model calls after a pause or a failed request may have waited for a rate limit, so a change may save less.',
    );
  const mention = (seconds: number, describe: (time: string) => string): void => {
    if (seconds > MIN_SHARE * totalLength(timing.active)) caveats.push(describe(formatDuration(seconds)));
  };
  const doubtful = [...steps.keys()].filter((step) => steps[step].mayIncludeWait);
  for (const [kind, own] of group(doubtful, (step) => steps[step].kind)) {
    const names = listSome(
      [...new Set(own.map((step) => nameTarget(targets.list[targets.ofStep[step]])))],
      3,
    );
    const wait = kind === 'tool' ? 'waiting for approval' : 'a pause';
    mention(
      totalLength(union(own.map((step) => steps[step]))),
      (time) => `The log cannot tell work from ${wait} in ${time} of ${names}, so that time is not ranked.`,
    );
  }
  mention(
    totalLength(union(steps.filter((step) => isFailedRequest(trace, step)))),
    (time) => `Failed requests and retries take ${time}, which a faster model may not shorten.`,
  );
  mention(
    timing.otherWait,
    (time) => `Waiting for timers, or for work that is not in the log, takes ${time}.`,
  );
  mention(timing.unaccounted, (time) => `Nothing in the trace accounts for ${time}.`);
  mention(
    totalLength(union(steps.filter(({ isDetached }) => isDetached))),
    (time) => `The run did not wait for ${time} of work in the background.`,
  );
  // A step has a name of its own if it polls a command, which also ran during the reply that asked for the poll.
  const beforePolls = steps.flatMap(({ name, needs }) => (name ? needs.map((need) => steps[need]) : []));
  mention(
    totalLength(union(beforePolls.filter(({ kind }) => kind === 'llm'))),
    (time) =>
      `A command may have kept running during ${time} of model calls, so a faster model may save less.`,
  );
  const prompts = union(steps.filter(({ span }) => hasLinks && spans[span].kind === 'human'));
  mention(
    totalLength(prompts) - totalLength(subtract(prompts, timing.awaitedWork)),
    (time) => `The user is assumed to have waited for ${time} of work in the background.`,
  );
  return caveats;
}
