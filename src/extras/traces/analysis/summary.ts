/** The summary of a set of traces, which the library returns and `murmuration trace` prints. */
import { matchScores } from '../groups/matchScores.ts';
import { checkGroupOptions, type GroupOptions, type GroupReport, reportGroups } from '../groups/report.ts';
import { type Run, runRow } from '../groups/runs.ts';
import type { ScoreTable } from '../groups/scores.ts';
import type { TraceSet } from '../model.ts';
import { type AgentSummary, summarizeAgents } from './agents.ts';
import { type Cost, computeCost, type Price, type Pricing } from './cost.ts';
import { type Finding, listFindings } from './findings.ts';
import { listPrice, PRICE_TABLE } from './priceTable.ts';
import { analyzeTiming } from './timing.ts';
import { type Counts, countSpans, durationOf, type TraceRow } from './totals.ts';

type Priced<T> = Omit<T, 'bill'> & {
  cost: Cost;
  /** The same as `cost.dollars`. */
  costDollars: number | null;
};

export interface TraceSummary
  extends Pick<GroupReport, 'grouping' | 'overall' | 'groups' | 'comparisons' | 'notes'> {
  format: TraceSet['format'];
  agents: Priced<AgentSummary>[];
  /** The attributes or rules by which agents were identified. */
  agentSources: string[];
  totals: Priced<Counts> & {
    durationSeconds: number | null;
    inputIsLowerBound: boolean;
    outputIsLowerBound: boolean;
  };
  /** The prices that were given for all models. */
  price: Record<keyof Price, number | null>;
  priceTable: typeof PRICE_TABLE;
  traces: (Priced<TraceRow> &
    Pick<Run, 'label' | 'task' | 'score'> & {
      findings: (Omit<Finding, 'spans'> & { spanIds: string[] })[];
    })[];
}

export interface SummaryOptions extends GroupOptions {
  /** Attributes to add, such as `score`, by trace id or file name in lower case. Each name must fit at most one run. */
  scores?: ScoreTable;
  /** Prices of single models, which override those for all. */
  modelPrices?: ReadonlyMap<string, Partial<Price>>;
}

const MAX_SPAN_IDS = 100;

/** `prices` apply to every model, and `modelPrices` override them. */
export const createPricing = (
  prices?: Partial<Price>,
  modelPrices?: SummaryOptions['modelPrices'],
): Pricing => ({
  listPrice,
  userPrice: ({ model, requestedModel }) => ({
    ...prices,
    ...modelPrices?.get(requestedModel),
    ...modelPrices?.get(model),
  }),
});

/** Totals over all traces, per agent and per group, with the findings of each trace. `prices` apply to every model. */
export function summarizeTraces(
  { format, traces }: TraceSet,
  prices: Partial<Price> = {},
  { modelPrices, scores, ...groupOptions }: SummaryOptions = {},
): TraceSummary {
  const pricing = createPricing(prices, modelPrices);
  const withCost = <T extends Counts>({ bill, ...counts }: T): Priced<T> => {
    const cost = computeCost(bill, pricing);
    return { ...counts, cost, costDollars: cost.dollars };
  };
  const timings = traces.map(analyzeTiming);
  const rows = traces.map(runRow);
  if (scores)
    groupOptions.addedScores = [
      ...(groupOptions.addedScores ?? []),
      matchScores({ name: 'scores', table: scores }, rows),
    ];
  checkGroupOptions(rows, pricing, groupOptions);
  const { runs, ...report } = reportGroups(rows, pricing, groupOptions);
  return {
    format,
    agents: summarizeAgents(traces, timings).map(withCost),
    agentSources: [...new Set(traces.flatMap(({ agentSources }) => agentSources))],
    totals: {
      ...withCost(countSpans(traces.flatMap(({ spans }) => spans))),
      durationSeconds: durationOf(traces),
      inputIsLowerBound: traces.some((trace) => trace.inputIsLowerBound),
      outputIsLowerBound: traces.some((trace) => trace.outputIsLowerBound),
    },
    price: { input: null, output: null, cacheRead: null, cacheWrite: null, ...prices },
    priceTable: PRICE_TABLE,
    ...report,
    traces: rows.map(
      (
        { recordedId: _recordedId, attributes: _attributes, graph: _graph, lacksUsage: _lacksUsage, ...row },
        index,
      ) => ({
        ...withCost(row),
        label: runs[index].label,
        task: runs[index].task,
        score: runs[index].score,
        findings: listFindings(traces[index], timings[index]).map(({ spans, ...finding }) => ({
          ...finding,
          spanIds: spans.slice(0, MAX_SPAN_IDS).map((span) => traces[index].spans[span].id),
        })),
      }),
    ),
  };
}
