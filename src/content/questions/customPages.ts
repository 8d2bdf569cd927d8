import type { QuestionEntry } from './question.ts';

export const architectureEntry: QuestionEntry = {
  id: 'architecture',
  title: 'Where did real LLM teams gain and lose?',
  subtitle: 'Five LLM agent architectures on four benchmarks, measured and simulated',
  keywords:
    'which architecture fits which task, Towards a Science of Scaling Agent Systems, arXiv 2512.08296, scaling paper, decomposability, capability saturation, tool-coordination trade-off, error amplification, coordination metrics, Finance-Agent, BrowseComp-Plus, PlanCraft, Workbench',
};

export const advisorEntry: QuestionEntry = {
  id: 'my-task',
  title: 'What might a team cost on your own task?',
  subtitle: 'Advisor: one agent or an orchestrator with workers, by estimated success, time and cost',
  keywords:
    'advisor, your own team, cost calculator, token price, prompt caching, Pareto front, recommendation, one agent or an orchestrator with four workers, single agent vs multi-agent, one agent or a team, should I use subagents, supervisor, orchestrator-worker',
};

/** Listed questions that have their own page: see `src/document/links/questionPage.ts`. */
export const customEntries: readonly QuestionEntry[] = [architectureEntry, advisorEntry];
