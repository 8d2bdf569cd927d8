/**
 * A module can list its algorithm as rules, the lines of pseudocode that the page highlights. A rule fires
 * when an agent follows it. Rules are numbered across all modules of a run.
 */
import type { AlgorithmRule, RuleActivity, RuleGroup } from '../../contract/explanation.ts';
import { clone } from '../clone.ts';
import type { Layer } from '../host/layer.ts';
import type { World } from '../world.ts';

/** The rules that an agent followed at one instant are the bits of a 32-bit word. Later rules are not listed. */
const MAX_RULES = 32;
/** Larger runs keep only each rule's latest firing, because a write per message and agent is slow and large. */
const MAX_TRACKED_AGENTS = 10_000;

export interface SavedRuleLog {
  /** By agent: the bit set of the rules that it followed at its latest time, and that time. */
  agentRules: Int32Array;
  agentTimes: Float64Array;
  /** By rule: the agent and the time of its latest firing. The time is NaN if it has never fired. */
  ruleAgents: Int32Array;
  ruleTimes: Float64Array;
}

/** A firing that a search is waiting for. Agent -1 means any agent. */
export interface AwaitedRule {
  rule: number;
  agent: number;
}

const applies = ({ onlyIf }: AlgorithmRule, values: Readonly<Record<string, unknown>>): boolean =>
  !onlyIf || onlyIf.is.some((value) => value === values[onlyIf.key]);

/** Remembers the latest firing of each rule, and the latest rules that each agent followed. */
export class RuleLog {
  readonly groups: RuleGroup[] = [];
  /** Set it to start a search. The firing resets it to null. */
  awaited: AwaitedRule | null = null;
  private readonly world: World;
  private readonly listed: AlgorithmRule[] = [];
  private state: SavedRuleLog;

  constructor(world: World) {
    this.world = world;
    for (const layer of world.layers) this.listRules(layer);
    const agents = this.listed.length > 0 && world.n <= MAX_TRACKED_AGENTS ? world.n : 0;
    this.state = {
      agentRules: new Int32Array(agents),
      agentTimes: new Float64Array(agents),
      ruleAgents: new Int32Array(this.listed.length),
      ruleTimes: new Float64Array(this.listed.length).fill(NaN),
    };
  }

  /** Numbers the rules of a module that apply with its parameter values, and adds them as one group. */
  private listRules({ path, module, values }: Layer): void {
    const first = this.listed.length;
    const added = Object.values(module.rules ?? {})
      .filter((rule) => !this.listed.includes(rule) && applies(rule, values))
      .slice(0, MAX_RULES - first);
    if (added.length === 0) return;
    this.listed.push(...added);
    const rules = added.map(({ when, action }, i) => ({ when, action, index: first + i }));
    this.groups.push({ path, label: module.label, rules });
  }

  add(agent: number, rule: AlgorithmRule): void {
    const index = this.listed.lastIndexOf(rule);
    if (index < 0) return;
    const { agentRules, agentTimes, ruleAgents, ruleTimes } = this.state;
    const { now } = this.world;
    ruleAgents[index] = agent;
    ruleTimes[index] = now;
    if (agent >= 0 && agent < agentRules.length) {
      const followedNow = agentTimes[agent] === now ? agentRules[agent] : 0;
      agentRules[agent] = followedNow | (1 << index);
      agentTimes[agent] = now;
    }
    const { awaited } = this;
    if (awaited?.rule === index && (awaited.agent < 0 || awaited.agent === agent)) this.awaited = null;
  }

  read(agent: number): RuleActivity {
    const { agentRules, agentTimes, ruleAgents, ruleTimes } = this.state;
    return {
      latest: Array.from(ruleTimes, (time, rule) => (time >= 0 ? { agent: ruleAgents[rule], time } : null)),
      focus: {
        agent,
        time: agentTimes[agent] ?? 0,
        rules: [...ruleTimes.keys()].filter((rule) => (agentRules[agent] >>> rule) & 1),
      },
    };
  }

  save(): SavedRuleLog {
    return clone(this.state);
  }

  load(saved: SavedRuleLog): void {
    this.state = clone(saved);
  }
}
