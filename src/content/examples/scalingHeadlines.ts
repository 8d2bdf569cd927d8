/**
 * The Scaling headlines of the cards whose answer has no `word`. Each states a lesson if the measured lines bear it out,
 * and figures in words that hold whichever line wins.
 */
import { formatNumber, formatShare } from '../../engine/contract/format.ts';
import { isPerfectChecker } from './attempts.ts';
import { count, roughly } from './resultPhrases.ts';
import {
  beats,
  findEnough,
  findTakeover,
  type Line,
  powerOf,
  pullsAway,
  type ScalingHeadline,
} from './scalingPhrases.ts';

type Scope = Omit<ScalingHeadline, 'state'>;

const headline = (scope: Scope | Scope['measure'], state: ScalingHeadline['state']): ScalingHeadline =>
  typeof scope === 'string' ? { measure: scope, state } : { ...scope, state };

/** A line's last value without its unit, for a sentence that has the unit in words. */
const amountOf = ({ last }: Line): string => formatNumber(roughly(last.mean));

function describeVotes({ best: [enough], first, last, setting }: Line, _stoppingEarly: Line): string[] {
  if (enough.n === last.n)
    return [
      `More votes still help: ${last.size} solve ${last.text} of tasks, against ${first.text} with ${first.size}.`,
    ];
  const verdict =
    enough.n === 1 ? 'One is enough: it solves' : `About ${enough.size} votes are enough: they solve`;
  const errTogether = !setting('environment.equalTasks') && setting('environment.correlation') !== 0;
  const cause = errTogether && last.mean < 90 ? ', because copies of one model make the same mistakes' : '';
  return [
    `${verdict} ${enough.text} of tasks. Even ${last.size} solve ${cause && 'only '}${last.text}${cause}.`,
  ];
}

function describeCatch(selfish: Line, paying: Line): (string | false)[] {
  const gain = beats(selfish, paying) ? 'less' : 'about the same';
  return [
    !!selfish.peak && `Beyond about ${count(selfish.peak, 'boat')}, more boats catch fewer fish.`,
    selfish.peak && beats(paying, selfish) && paying.last.mean > 0.9 * selfish.best[0].mean
      ? 'If each pays for the harm it does, the catch stays near its peak.'
      : `A fleet of ${paying.last.size} catches ${beats(paying, selfish) ? 'more' : gain} if each boat pays for the harm it does.`,
  ];
}

function describeQuarantine(quarantine: Line, none: Line): (string | false)[] {
  const leads = quarantine.leads(none);
  const from = none.points.findIndex(({ n }) => leads.includes(n));
  const to = none.points.findLastIndex(({ n }) => leads.includes(n));
  const gains = none.points.map(({ mean }, i) => quarantine.points[i].mean - mean);
  const widest = gains.indexOf(Math.max(...gains));
  const [held, open] = [quarantine.points[widest], none.points[widest]];
  return [
    to > from &&
      to - from + 1 === leads.length &&
      `Quarantine pays off when ${none.points[from].size} to ${none.points[to].size} of the agents are dishonest.`,
    `If ${open.size} are dishonest, the team solves ${held.text} of tasks with quarantine, and ${open.text} without.`,
  ];
}

function describeMistakes({ setting }: Line): string {
  const correlation = Number(setting('architecture.correlation'));
  if (correlation === 1) return 'if all err together';
  return `if their mistakes are ${correlation === 0 ? 'independent' : `${formatShare(correlation)} correlated`}`;
}

export const scalingHeadlines: Readonly<Partial<Record<string, ScalingHeadline>>> = {
  'team-designs': headline('success', (team, single) => [
    beats(team, single) &&
      findEnough(team) &&
      `Teamwork pays, but more than ${count(team.best[0].n, 'agent')} add little.`,
    `A team of ${team.last.size} solves ${team.last.text} of tasks, and one agent ${single.last.text}.`,
  ]),
  'sequential-task': headline('success', (team, single) => [
    team.trend === 'falls' &&
      team.setting('architecture.stateLoss') !== 0 &&
      'Adding agents hurts, because handoffs lose track of the task.',
    `A team of ${team.last.size} solves ${team.last.text} of tasks, and one agent ${single.last.text}.`,
  ]),
  'votes-level-off': headline('success', describeVotes),
  'finding-and-choosing': headline('success', (checker, vote) => [
    pullsAway(checker, vote) && 'With more agents, the checker pulls away from the vote.',
    `With ${vote.last.size} agents, ${isPerfectChecker(checker) ? 'a perfect' : 'the'} checker solves ${checker.last.text} of tasks, and a vote ${vote.last.text}.`,
  ]),

  'larger-tasks': headline('environment.largest', (team) => [
    team.trend === 'rises' && powerOf(team) < 0.8 && team.setting('environment.parallelShare') !== 1
      ? `With ${team.last.size} agents the task can be only ${formatNumber(team.last.mean / team.first.mean, 2)} times as large as with ${count(team.first.n, 'agent')}, because some steps must go in order.`
      : `The largest task has ${team.first.text} with ${count(team.first.n, 'agent')}, and ${team.last.text} with ${team.last.size} agents.`,
  ]),
  'retry-storm': headline(
    { measure: 'goodput-after-spike', axis: 'environment.rate' },
    (unlimited, budget) => {
      const collapse = unlimited.points.at(
        unlimited.points.findLastIndex(({ n, mean }) => mean > n / 20) + 1,
      );
      return [
        collapse && collapse.n < budget.last.n && budget.last.mean > budget.last.n / 2
          ? `Between ${formatNumber(collapse.n)} and ${formatNumber(budget.last.n)} requests a second, the system recovers from the spike only if it has a retry budget.`
          : `At the highest load, the system serves ${amountOf(budget)} requests a second after the spike with a budget, and ${amountOf(unlimited)} without.`,
      ];
    },
  ),

  talk: headline('messages', (all, hub, gossip) => [
    Math.abs(powerOf(all) - 2) < 0.15 && 'If all talk to all, twice the agents send four times the messages.',
    `With ${all.last.size} agents, all-to-all takes ${all.last.text} messages, gossip ${gossip.last.text} and a hub ${hub.last.text}.`,
  ]),
  gossip: headline('time', (gossip, broadcast) => [
    pullsAway(gossip, broadcast) && 'The larger the group, the more time gossip saves.',
    `Reaching ${gossip.last.size} agents takes ${gossip.last.text} by gossip, and ${broadcast.last.text} by broadcast.`,
  ]),
  'small-world-gossip': headline('time', (shortcuts, ring) => [
    pullsAway(shortcuts, ring) && 'The larger the ring, the more time the shortcuts save.',
    `Reaching ${ring.last.size} agents takes ${shortcuts.last.text} with shortcuts, and ${ring.last.text} without.`,
  ]),
  raft: headline('messages-per-commit', (raft) => [
    Math.abs(powerOf(raft) - 1) < 0.25
      ? 'The leader talks to everyone, so twice the agents need about twice the messages.'
      : `Agreeing on one entry of the log takes ${raft.first.text} messages with ${count(raft.first.n, 'agent')}, and ${raft.last.text} with ${raft.last.size}.`,
  ]),

  'larger-world': headline({ measure: 'steps-to-route', axis: 'environment.side' }, (line) => [
    powerOf(line) > 2.5 && 'The effort grows even faster than the world.',
    `With ${formatNumber((line.last.n / line.first.n) ** 2, 2)} times the cells, learning the way takes ${formatNumber(roughly(line.last.mean / line.first.mean))} times the steps.`,
  ]),
  'shared-q-learning': headline('steps-to-route', (sharing, alone) => [
    pullsAway(sharing, alone) &&
      sharing.trend === 'falls' &&
      `The more agents share, the less each has to explore${sharing.best[0].n < sharing.last.n ? `, up to about ${sharing.best[0].size} agents` : ''}.`,
    `With ${alone.last.size} agents, each learns the route in ${sharing.last.text} steps together, and in ${alone.last.text} alone.`,
  ]),
  'shared-learning': headline('regret', (sharing, alone) => [
    pullsAway(sharing, alone) &&
      sharing.trend === 'falls' &&
      'The more agents share, the less each wastes on bad options.',
    beats(sharing, alone)
      ? `With ${alone.last.size} agents, sharing cuts the waste by ${formatShare(roughly(1 - sharing.last.mean / alone.last.mean))}.`
      : `With ${alone.last.size} agents, sharing ${beats(alone, sharing) ? 'adds to' : 'does not clearly change'} the waste on bad options.`,
  ]),
  'changing-picture': headline('environment.tracking', (sharing, alone) => [
    beats(sharing, alone) &&
      findEnough(sharing) &&
      `A larger group follows the picture better, but only up to about ${sharing.best[0].size} agents.`,
    `With ${alone.last.size} agents, the match averages ${sharing.last.text} with neighbours, and ${alone.last.text} alone.`,
  ]),

  specialists: headline('success', (specialists, generalists) => [
    findTakeover(specialists, generalists) &&
      specialists.trend === 'rises' &&
      `Specialists win once the team is large enough to cover the skills.`,
    `In a team of ${specialists.last.size}, specialists solve ${specialists.last.text} of tasks, and generalists solve ${generalists.last.text}.`,
  ]),
  'training-stragglers': headline('efficiency', (waiting, free) => [
    waiting.trend === 'falls' &&
      pullsAway(free, waiting) &&
      'The more workers, the more often all wait for a slow one.',
    `With ${free.last.size} workers, training runs at ${waiting.last.text} of full speed if they wait, and at ${free.last.text} if not.`,
  ]),
  commons: headline('environment.total', describeCatch),
  trust: headline({ measure: 'success', axis: 'population.dishonest' }, describeQuarantine),

  'more-failures': headline('environment.in-time', (all, majority) => [
    all.trend === 'falls' && beats(majority, all) && 'The more agents, the more often one is down.',
    `With ${all.last.size} agents, the group answers ${all.last.text} of requests in time if all are needed, and ${majority.last.text} if a majority will do.`,
  ]),
  'majority-vote': headline({ measure: 'success', acceptsNewNames: true }, (first, second) => [
    pullsAway(first, second) &&
      first.trend === 'rises' &&
      second.trend === 'flat' &&
      'More voters help only if their mistakes differ.',
    `A vote of ${first.last.size} is right ${first.last.text} of the time ${describeMistakes(first)}, and ${second.last.text} ${describeMistakes(second)}.`,
  ]),
  'erasure-coding': headline('coverage', (coded, plain) => [
    plain.trend === 'falls' && beats(coded, plain) && 'A larger tree has more links that can lose a packet.',
    `The update reaches ${coded.last.text} of ${coded.last.size} agents with parity fragments, and ${plain.last.text} without.`,
  ]),
  'self-healing': headline({ measure: 'faults.0.connected', axis: 'faults.0.many' }, (healing, none) => [
    none.trend === 'falls' &&
      none.last.mean < 50 &&
      beats(healing, none) &&
      'Without healing, a growing attack shatters the network.',
    `With ${none.last.size} of the agents removed, healing leaves ${healing.last.text} of the survivors connected in the end, against ${none.last.text} without it.`,
  ]),

  herding: headline('environment.right', (hearing, independent) => [
    pullsAway(independent, hearing)
      ? `Analysts who hear each other start to copy. A panel of ${hearing.last.size} is right only ${hearing.last.text} of the time, against ${independent.last.text} if they forecast independently.`
      : `A panel of ${hearing.last.size} is right ${independent.last.text} of the time if they forecast independently, and ${hearing.last.text} if they hear each other.`,
  ]),
  manufacturing: headline('makespan-ratio', (local, plan) => {
    const [winner, loser] = beats(local, plan) ? [local, plan] : [plan, local];
    const saving = formatShare(1 - winner.last.mean / loser.last.mean);
    const verdict =
      winner === plan
        ? `the jobs finish about ${saving} sooner with a quickly made plan than without`
        : `a plan loses: without one, the jobs finish about ${saving} sooner`;
    return [
      local.trend === 'rises' && plan.trend === 'rises' && 'Larger shops lose more time waiting.',
      `With ${plan.last.size} machines, ${beats(winner, loser) ? verdict : 'a plan makes no clear difference'}.`,
    ];
  }),
  recommenders: headline('environment.optimal', (sharing, alone) => [
    pullsAway(sharing, alone) && 'The larger the group that shares its clicks, the better it chooses.',
    beats(alone, sharing) &&
      sharing.setting('environment.spread') !== 0 &&
      'Shared clicks mislead, because tastes differ.',
    `With ${alone.last.size} recommenders, each picks the favourite show ${sharing.last.text} of the time if they share, and ${alone.last.text} alone.`,
  ]),
};
