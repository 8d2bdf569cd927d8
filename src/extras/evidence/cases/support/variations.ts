/**
 * Which changes to a bundled case its translator understands. A user's case that differs in any other way is
 * reported as unsupported, and not answered with the wrong experiment.
 *
 * Each entry applies to the bundled cases whose ids match `cases`. Its texts are templates, in which `#` is a
 * number and `{a|b}` lists alternatives, one of which may be empty: 'ring{| n=#}' accepts "ring" and
 * "ring n=16". `keys` gives the template or test for each key of the scenario, and `metric` the one for the metric.
 * A number may be changed unless its key is `fixed`, an `optional` key may be left out, and `when` must hold for the
 * case as a whole.
 */
import { numberIn, textOf } from '../../summary.ts';
import { accepts, isBoolean, isNumber, isNumberList, listOf, type Variation } from './variation.ts';

/** Allows each of the keys, with any number as its value. */
const numeric = (...keys: string[]) => Object.fromEntries(keys.map((key) => [key, isNumber]));

const plainGraph = '{{ring|cycle|star|complete|hypercube|line|path}{|#| #| n=#| of #}|{grid|torus}{| }#x#}';
const randomGraph = '{ER{| G(n,p)}{| n=#}{| mean degree #| p=#}|BA{| n=#}{| m=#}|WS n=# k=#{| p=#}}';
const anyGraph = `{${plainGraph}|${randomGraph}}`;
const gossipMode = '{push|pull|pushpull|push-pull}';
const rumourOption =
  '{feedback{| (live state)}|blind|coin|counter{| with reset| without reset}|no reset|judged per cycle|fan{|-}out #|connection limit #|hunt{|ing}{| limit} #}';

const protocols: Variation[] = [
  {
    cases: /^PS-(contract|logerr|mass)/,
    keys: {
      ...numeric('n', 'rounds'),
      x: '{x_i=i|one hot|alternating}',
      partner: 'uniform {other|among other nodes|over all n incl. self}',
    },
    fixed: ['loss', 'churn'],
  },
  { cases: /^PS-contract/, metric: 'E[V_1/V_0]{|, V=…}', when: ({ scenario }) => scenario.rounds === 1 },
  {
    cases: /^(BOYD-edge|LIN-metro|GAP|TOP|SIS-thr)/,
    keys: { graph: anyGraph, n: isNumber },
    optional: ['model'],
  },
  { cases: /^LIN-ring20/, keys: { weights: '1/3,1/3,1/3 on ring of #' } },
  { cases: /^LIN-ring-lam2/, keys: { graph: 'ring n=#, weights 1/3' } },
  {
    cases: /^LIN-stubborn/,
    keys: {
      protocol: 'synchronous linear consensus, {ring|star|complete} #',
      stubborn: 'node 0 keeps value {|-}#, others start at {|-}#',
    },
  },
  {
    cases: /^PARTITION-avg/,
    keys: {
      protocol:
        "linear consensus, ring # weights 1/3, edges (#,#) and (#,#) cut, x_i=i{|, a cut edge's weight returns to the node itself}",
    },
  },
  { cases: /^RAFT-[SA]-/, keys: { delay_model: '{S|A}' }, optional: ['variant'] },
  {
    cases: /^RAFT-fig16/,
    keys: { paper_setup: '#-# ms{|, # servers}{|, broadcast ~15 ms| (no randomness)}' },
  },
  {
    cases: /^HS-msgs/,
    keys: { protocol: '{|chained }HotStuff' },
    when: ({ scenario }) => textOf(scenario.protocol).startsWith('basic') || !('semantics' in scenario),
  },
  {
    cases: /^BFT-safety/,
    keys: { n: isNumber, byzantine: '{f=#|f+1}, equivocating primary, colluding backups' },
  },
  {
    cases: /^WJURY/,
    keys: {
      weights: (value) =>
        isNumberList(value) || accepts('{optimal|{|optimal }log-odds{| ln(p/(1-p))}|log(p/(1-p))}', value),
    },
  },
  { cases: /^MAJ3/, keys: { model: '#-majority, synchronous' } },
  {
    cases: /^SIR-ext/,
    keys: { model: 'Markov SIR, n=#, 1 initial infective, exponential infectious period' },
    metric: 'P(minor outbreak: final size < #%)',
  },
  { cases: /^SIS-end/, keys: { model: 'SIS complete mixing, n=#' } },
  { cases: /^RF-/, metric: 'E[final size excl. initial]' },
  { cases: /^GW-/, keys: { model: 'branching cascade on b-ary tree' } },
  { cases: /^(SWIM|HB|RTO)-/, fixed: ['loss', 'crashed', 'G', 'min_rto'] },
  { cases: /^SWIM-first/, keys: { selection: 'round-robin{|, re-shuffled after each pass}' } },
  { cases: /^SWIM-(fp|load-p)/, keys: numeric('n') },
  {
    cases: /^FLOOD/,
    keys: {
      graph: '{{line|path|tree|ring|star|total|complete}{| | n=}#|grid#x#}',
      latency: 'constant # per hop',
    },
  },
  { cases: /^2PC/, keys: { model: 'Lamport TwoPhase.tla, # resource managers' } },
  { cases: /^GLOMERS/, keys: { challenge: 'Maelstrom broadcast, # nodes, # ms per hop, # ops/s' } },
  {
    cases: /^RUM-/,
    keys: {
      ...numeric('n', 'fanout', 'connection_limit', 'hunt'),
      variant: `${gossipMode}, ${listOf(rumourOption, ', ')}`,
      mode: gossipMode,
      feedback: isBoolean,
      blind: isBoolean,
      coin: isBoolean,
      reset: isBoolean,
      reps: '>=#',
    },
    metric: '{residue|m|t_ave|t_last|t_quiesce}',
  },
  {
    cases: /^SPR-(push|pull|async|star|ring)/,
    keys: { ...numeric('loss', 'fanout'), mode: gossipMode },
    metric: '{E[T]|#th percentile of T (rounds)}',
  },
  { cases: /^SPR-.*-EI/, metric: 'E[informed after round #]' },
  { cases: /^SPR-ring/, keys: { graph: '{ring{| (degree #)}|path|line|grid|star|complete}' } },
  {
    cases: /^SPR-AE/,
    keys: { mode: gossipMode },
    metric: 'E[susceptible fraction after # round{|s}]',
    when: ({ scenario, metric }) => scenario.rounds === numberIn(metric, 'after'),
  },
];

const graphs: Variation[] = [
  { cases: /^WS-[CL]0/, keys: { graph: 'WS n=# k=# p=0' } },
  { cases: /^WS-[CL]-/, keys: { graph: 'WS n=# k=#' } },
  { cases: /^BA-.*-P/, metric: 'P(degree=#)' },
  { cases: /^BA-.*-exp/, keys: { estimator: 'Hill/Clauset discrete approx on k>=#' } },
  { cases: /^(ER-giant|PERC)/, keys: { graph: 'ER{| G(n,p)}{| n=#}', n: isNumber } },
  { cases: /^ER-conn/, optional: ['c'] },
  { cases: /^ATT/, keys: { graph: anyGraph }, optional: ['order'] },
  { cases: /^PERC/, keys: { removal: 'degree' } },
];

const learning: Variation[] = [
  {
    cases: /^(BAN-.*-T\d|BAN-eps|COOP-N)/,
    keys: {
      algorithm: '{eps#|eps-greedy #|UCB1|Thompson|EXP3{| gamma=#}}',
      reward: '{Bernoulli|Gaussian{|{|,} {sd|sigma}{ |=}#}}',
    },
  },
  { cases: /^COOP-N/, keys: numeric('loss') },
  { cases: /^COOP-indep/, keys: { arms: isNumberList, T: isNumber } },
  { cases: /^DPSGD-noise/, when: ({ scenario }) => Number(scenario.noise_sd) > 0 },
  { cases: /^DPSGD-gap/, keys: { W: '{star|path|torus|hypercube}' } },
  {
    cases: /^TRIM/,
    keys: {
      rule: (value) => /^coordinate-wise trimmed mean, drop (\d+) lowest and \1 highest$/.test(textOf(value)),
    },
  },
  { cases: /^ROB/, keys: { rule: '{krum|trimmed-mean|geometric-median}', attack: 'constant value {|-}#' } },
  {
    cases: /^BREAKDOWN/,
    keys: {
      rules: (value) =>
        Array.isArray(value) && value.every((rule) => accepts('{mean|median|#% trimmed mean}', rule)),
    },
  },
  { cases: /^EIGENTRUST-coll/, keys: { pre_trusted: '# honest' } },
  {
    cases: /^GAME/,
    keys: {
      learner: '{JAL|hysteretic|lenient}',
      game: '{climbing|coordination|stag hunt|penalty{| k={|-}#}}',
    },
  },
  { cases: /^VDN-qtran-greedy/, metric: 'greedy joint payoff{| (optimum #)}' },
  { cases: /^REP-hd/, keys: { dynamics: 'replicator from x0=#' } },
  {
    cases: /^PD-/,
    keys: {
      ...numeric('alpha', 'tau0', 'decay', 'tau_min', 'T'),
      game: "prisoner's dilemma T=#,R=#,P=#,S={|-}#",
    },
    metric: 'P(final joint = {defect|cooperate},{defect|cooperate})',
  },
  { cases: /^MDP-cliff$/, keys: { env: 'Sutton & Barto Example 6.6 cliff walking 4x12, gamma=#' } },
  {
    cases: /^MDP-cliff-/,
    keys: { algorithm: '{SARSA|Sarsa|Double Q-learning|Dyna-Q}', gamma: isNumber },
    metric: 'mean online return over the last # episodes',
  },
  {
    cases: /^TAN-random/,
    keys: {
      env: (value) =>
        /^Tan 1993 (\d+)x\1 grid, \d+ hunters? \d+ prey, (both|all) random 4-way moves$/.test(textOf(value)),
      borders: '{walls|torus|wrap{|-around| around}}',
      order: 'simultaneous',
    },
  },
  {
    cases: /^TAN-1h/,
    keys: {
      env: 'Tan 1993 hunter-prey, visual depth #',
      prey: isNumber,
      policy: '{same policy|{|one }shared Q table|shared episodes|averaged every # steps}',
    },
    metric: 'mean steps per training trial, trials #-#',
  },
];

const queueMetric =
  '{mean {wait in queue|sojourn|response|number in system}|P(wait)|P(sojourn>#)|99th percentile sojourn}';

const systems: Variation[] = [
  {
    cases: /^(MM1-|MMC|MG1|PS-mean)/,
    keys: {
      system: 'M/{M|D|G}/#{| FCFS| FCFS one queue| LIFO| LCFS| processor sharing}',
      service: '{deterministic,|exponential,|#/# exp(#)/exp(#),|ANY distribution with} mean #',
      run: 'one replication = # customers{| after 10% warm-up}',
    },
    metric: queueMetric,
  },
  { cases: /^MM1K/, keys: { system: 'M/M/#/K{| (K incl. in service)}' }, metric: queueMetric },
  { cases: /^TANDEM/, keys: { system: 'tandem of # M/M/1, lam=#, mu=# each' } },
  {
    cases: /^POOL/,
    keys: { shared: 'M/M/# lam=#', split: '# separate M/M/1 lam=#, random routing' },
    // Both systems must have the same servers and the same total arrival rate.
    when({ scenario }) {
      const [shared, split] = [scenario.shared, scenario.split].map(textOf);
      const servers = numberIn(shared);
      return (
        servers === numberIn(split) &&
        Math.abs(numberIn(shared, 'lam') - servers * numberIn(split, 'lam')) < 1e-6
      );
    },
  },
  { cases: /^POD/, keys: numeric('d', 'n'), when: ({ id, scenario }) => 'd' in scenario || /-d\d/.test(id) },
  { cases: /^POD-n/, keys: { system: 'same, n=#, start empty', run: 'T=#, first # discarded' } },
  { cases: /^FJ/, keys: { system: '#-queue fork-join, Poisson lam=#, exp mu=# tasks, FCFS each' } },
  { cases: /^FANMAX/, keys: { leaf: 'Exp(mean # ms)' } },
  {
    cases: /^MVA/,
    keys: {
      system:
        'closed, N users, think # s exp, {two|three} FCFS exp stations with demands {|#, }# and # s (1 visit each)',
    },
  },
  { cases: /^TMR-MTTF/, keys: { system: 'TMR no repair, failure rate # per unit' } },
  { cases: /^KofN-MTTF/, keys: { ...numeric('k', 'n'), system: 'k-out-of-n, rate #, no repair' } },
  { cases: /^MTTDL/, keys: { system: '# replicas, fail rate #, {repair rate #|no repair}' } },
  { cases: /^REP3/, keys: { code: 'repetition # majority' } },
  {
    cases: /^RS-/,
    keys: { code: 'Reed-Solomon(#,#) errors-only' },
    metric: 'P(more than t=# symbol errors)',
    // An (n, k) code corrects t = ⌊(n − k) / 2⌋ errors.
    when({ scenario, metric }) {
      const code = textOf(scenario.code);
      return numberIn(metric) === Math.floor((numberIn(code) - numberIn(code, ',')) / 2);
    },
  },
  {
    cases: /^MDS/,
    keys: { code: 'RS / Cauchy erasure n=#,k=#', trials: 'every #-subset of # shares' },
    when: ({ scenario: { code, trials } }) =>
      trials === `every ${numberIn(textOf(code), 'k')}-subset of ${numberIn(textOf(code), 'n')} shares`,
  },
  { cases: /^RLF2-\d/, keys: { received: 'k+#' } },
  {
    cases: /^RNG-sfc32/,
    keys: { generator: 'sfc32 a=#,b=#,c=#,d=#{|, no warm-up}' },
    metric: 'first # outputs',
  },
  { cases: /^DIST/, keys: { sampler: '{U(#,#)|Exp(mean #)|N(#,{#^2|1})|Poisson(#)|Binomial(#,#)}' } },
  {
    cases: /^DIST-geom/,
    keys: { sampler: (value) => /^Geometric p=[\d.]+ on \{1,2,\.\.\}$/.test(textOf(value)) },
  },
  {
    cases: /^PIGOU/,
    keys: { network: 'Pigou: two links, latency # and {|#}x, unit demand, infinitesimal selfish agents' },
  },
  {
    cases: /^SHAP/,
    keys: {
      game: `glove: agents ${listOf('#', ',')} hold left gloves, {# a right glove|${listOf('#', ',')} hold right gloves}, a pair is worth 1`,
    },
  },
];

const tasks: Variation[] = [
  { cases: /^MAKE-exp/, keys: { durations: 'Exp(mean #), independent, greedy work-conserving' } },
  { cases: /^MAKE-det/, keys: { durations: 'all #' } },
  { cases: /^DAG/, metric: `makespan for ${listOf('{#|infinite}', ',')} workers` },
  {
    cases: /^COORD/,
    keys: { model: 'N workers: work Exp(mean #) then need the single coordinator for Exp(mean #), FCFS' },
  },
  { cases: /^SEARCH/, keys: { time_to_hit: 'Exp(mean #) each, independent; stop at first hit' } },
  {
    cases: /^ARCH-centralized/,
    keys: { ...numeric('peer_rounds', 'peer_requests'), architecture: 'hybrid' },
  },
];

/** Everything that the translators read beyond the bundled cases. Extend it together with a translator. */
export const variations: readonly Variation[] = [...protocols, ...graphs, ...learning, ...systems, ...tasks];
