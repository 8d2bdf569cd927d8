/**
 * The cards' own headlines on the Scaling tab, by example. Each states a lesson if the measured lines bear it out,
 * and figures in words that hold whichever line wins.
 */
import { formatNumber, formatQuantity, formatShare } from '../../engine/contract/format.ts';
import { CROWDED_AGENTS } from './hiddenPictureResult.ts';
import { count } from './resultPhrases.ts';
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

/** A match from this percentage on shows the picture. */
const GOOD_MATCH = 80;

function describeSharing(neighbours: Line, nobody: Line, everyone: Line): string[] {
  const { last, setting, best } = everyone;
  const enough = findEnough(neighbours);
  const withNeighbours =
    enough && enough.mean >= GOOD_MATCH
      ? `About ${enough.size} agents are enough: sharing with neighbours, they match ${enough.text} of the picture.`
      : `${last.size} agents match ${neighbours.last.text} of the picture if they share with neighbours, and ${nobody.last.text} alone.`;
  if (everyone.trend !== 'peaks' && everyone.trend !== 'falls')
    return [withNeighbours, `Sharing with everyone, ${last.size} agents match ${last.text}.`];
  const hasObstacle = [0, 1, 2, 3].some((fault) => setting(`faults.${fault}.enabled`));
  const isCrowded = !hasObstacle && last.n >= CROWDED_AGENTS && beats(neighbours, everyone);
  const limit = formatQuantity(Number(setting('network.bandwidth')), 'B/s');
  const cause = isCrowded ? `, because at ${limit} sending takes longer than learning` : '';
  const falls = last.mean < best[0].mean / 2 ? 'collapses' : 'falls';
  return [
    withNeighbours,
    `Sharing with everyone ${falls} from ${best[0].text} to ${last.text} at ${last.size} agents${cause}.`,
  ];
}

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

function describeLocks(updates: Line, nothing: Line, lock: Line): (string | false)[] {
  const peak = [...new Set([updates.best[0].size, updates.best.at(-1)?.size])].join(' to ');
  return [
    updates.trend === 'peaks' &&
      `With a lock and updates, throughput peaks at ${peak} servers and then falls.`,
    `${lock.last.size} servers handle ${nothing.last.text} if they share nothing, ${lock.last.text} with a lock, and ${updates.last.text} with updates too.`,
  ];
}

function describeOpinions(many: Line, one: Line): (string | undefined)[] {
  if (one.setting('environment.readers') !== 1 || many.setting('environment.readers') === 1) return [];
  const opinions = many.label.toLowerCase();
  const lastLead = one.points.find(({ n }) => n === one.leads(many).at(-1));
  const takeover = findTakeover(many, one);
  return [
    lastLead &&
      `With ${lastLead.size} clinicians one opinion wins, because ${opinions} keep patients waiting.`,
    takeover
      ? `From about ${takeover.size} clinicians on, ${opinions} win: with ${many.last.size}, they help ${many.last.text} of patients, against ${one.last.text}.`
      : `With ${many.last.size} clinicians, ${opinions} help ${many.last.text} of patients, and one helps ${one.last.text}.`,
  ];
}

function describeMistakes({ setting }: Line): string {
  const correlation = Number(setting('architecture.correlation'));
  if (correlation === 1) return 'if all err together';
  return `if their mistakes are ${correlation === 0 ? 'independent' : `${formatShare(correlation)} correlated`}`;
}

export const scalingHeadlines: Readonly<Partial<Record<string, ScalingHeadline>>> = {
  'hidden-picture': headline('match', describeSharing),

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
    pullsAway(checker, vote) && 'With more attempts, the checker pulls away from the vote.',
    `Given ${vote.last.size} attempts, a checker solves ${checker.last.text} of tasks, and a vote ${vote.last.text}.`,
  ]),

  'how-far': headline('throughput', describeLocks),
  'hot-service': headline('environment.missed', (services, monolith) => [
    services.best[0].n < monolith.best[0].n &&
      !beats(monolith, services) &&
      'Copying only the busy service takes fewer machines.',
    `Microservices get down to ${services.best[0].text} missed requests with ${services.best[0].size} machines, and the monolith to ${monolith.best[0].text} with ${monolith.best[0].size}.`,
  ]),
  'larger-tasks': headline('environment.largest', (team) => [
    team.trend === 'rises' &&
      powerOf(team) < 0.8 &&
      team.setting('environment.parallelShare') !== 1 &&
      `${formatNumber(team.last.n / team.first.n, 2)} times the agents finish only ${formatNumber(team.last.mean / team.first.mean, 2)} times the task, because some steps must go in order.`,
    `The largest task has ${team.first.text} with ${count(team.first.n, 'agent')}, and ${team.last.text} with ${team.last.size}.`,
  ]),
  'retry-storm': headline(
    { measure: 'goodput-after-spike', axis: 'environment.rate' },
    (unlimited, budget) => {
      const collapse = unlimited.points.at(
        unlimited.points.findLastIndex(({ n, mean }) => mean > n / 20) + 1,
      );
      return [
        collapse &&
          budget.last.mean > budget.last.n / 2 &&
          `From ${formatNumber(collapse.n)} requests a second on, only a retry budget lets the system recover.`,
        `With ${formatNumber(budget.last.n)} requests a second, the system serves ${budget.last.text} after the spike with a budget, and ${unlimited.last.text} without.`,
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
    Math.abs(powerOf(raft) - 1) < 0.25 &&
      'Messages grow about in step with the group, because the leader talks to everyone.',
    `Agreeing on one entry of the log takes ${raft.first.text} messages with ${count(raft.first.n, 'agent')}, and ${raft.last.text} with ${raft.last.size}.`,
  ]),

  'larger-world': headline({ measure: 'steps-to-route', axis: 'environment.side' }, (line) => [
    powerOf(line) > 2.5 && 'The effort grows even faster than the number of cells.',
    `Learning the way takes ${line.first.text} steps on a ${line.first.size} × ${line.first.size} grid, and ${line.last.text} on ${line.last.size} × ${line.last.size}.`,
  ]),
  'shared-q-learning': headline('steps-to-route', (sharing, alone) => [
    pullsAway(sharing, alone) &&
      sharing.trend === 'falls' &&
      'The more agents share, the less each has to explore.',
    `With ${alone.last.size} agents, each learns the route in ${sharing.last.text} steps together, and in ${alone.last.text} alone.`,
  ]),
  'shared-learning': headline('regret', (sharing, alone) => [
    pullsAway(sharing, alone) &&
      sharing.trend === 'falls' &&
      'The more agents share, the less each wastes on bad options.',
    `With ${alone.last.size} agents, each loses ${sharing.last.text} in reward if they share, and ${alone.last.text} if not.`,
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
      `Specialists need a team that covers the skills, and win from ${findTakeover(specialists, generalists)?.size} agents on.`,
    `${specialists.last.size} specialists solve ${specialists.last.text} of tasks, and as many generalists ${generalists.last.text}.`,
  ]),
  'training-stragglers': headline('efficiency', (waiting, free) => [
    waiting.trend === 'falls' &&
      pullsAway(free, waiting) &&
      'The more workers, the more often all wait for a slow one.',
    `With ${free.last.size} workers, training runs at ${waiting.last.text} of full speed if they wait, and at ${free.last.text} if not.`,
  ]),
  commons: headline('environment.total', (selfish, paying) => [
    selfish.trend === 'peaks' &&
      `Beyond about ${count((selfish.best[0].n + selfish.best[selfish.best.length - 1].n) / 2, 'boat')}, more boats catch less fish.`,
    `${selfish.last.size} selfish boats catch ${selfish.last.text} in all, or ${paying.last.text} if each pays for its harm.`,
  ]),
  trust: headline({ measure: 'success', axis: 'population.dishonest' }, (quarantine, none) => [
    findTakeover(quarantine, none) &&
      `Quarantine pays once about ${findTakeover(quarantine, none)?.size} of the agents are dishonest.`,
    `If ${none.last.size} are dishonest, the team solves ${quarantine.last.text} of tasks with quarantine, and ${none.last.text} without.`,
  ]),

  'more-failures': headline('environment.in-time', (all, majority) => [
    all.trend === 'falls' && beats(majority, all) && 'The more agents, the more often one is down.',
    `With ${all.last.size} agents, ${all.last.text} of requests are answered in time if all are needed, and ${majority.last.text} if a majority will do.`,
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
    `With ${none.last.size} of the agents removed, ${healing.last.text} of the survivors stay connected with healing, and ${none.last.text} without.`,
  ]),

  doctors: headline({ measure: 'environment.helped', acceptsNewNames: true }, describeOpinions),
  herding: headline('environment.right', (hearing, independent) => [
    pullsAway(independent, hearing) &&
      'Extra analysts add less if they hear each other, because later ones copy the first.',
    `${hearing.last.size} analysts are right ${independent.last.text} of the time if they forecast independently, and ${hearing.last.text} if they hear each other.`,
  ]),
  manufacturing: headline('makespan-ratio', (local, plan) => {
    const [winner, loser] = beats(local, plan) ? [local, plan] : [plan, local];
    const saving = formatShare(1 - winner.last.mean / loser.last.mean);
    const verdict =
      winner === plan
        ? `a plan finishes about ${saving} sooner than machines that pick their own jobs`
        : `a plan loses: without one, the jobs finish about ${saving} sooner`;
    return [
      `In random shops of ${plan.last.size} machines, ${beats(winner, loser) ? verdict : 'a plan makes no clear difference'}.`,
      local.trend === 'rises' &&
        plan.trend === 'rises' &&
        'Either way, a larger shop falls further behind the ideal.',
    ];
  }),
  recommenders: headline('environment.optimal', (sharing, alone) => [
    pullsAway(sharing, alone) && 'The more recommenders share their clicks, the better they choose.',
    beats(alone, sharing) &&
      sharing.setting('environment.spread') !== 0 &&
      'Shared clicks mislead, because tastes differ.',
    `${alone.last.size} recommenders pick the favourite show ${sharing.last.text} of the time if they share, and ${alone.last.text} alone.`,
  ]),
};
