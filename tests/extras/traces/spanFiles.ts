/** One run in every span format: a chef asks a taster in a tool, and the taster's own tool fails. */
import { iso, lines, nanos, request, span } from './fixtures.ts';

export const RUN = [
  { id: 'a', parent: undefined, kind: 'agent', name: 'chef', start: 0, end: 8 },
  { id: 'b', parent: 'a', kind: 'llm', name: 'model', start: 0, end: 1 },
  { id: 'c', parent: 'a', kind: 'tool', name: 'ask', start: 1, end: 7 },
  { id: 'd', parent: 'c', kind: 'agent', name: 'taster', start: 1, end: 7 },
  { id: 'e', parent: 'd', kind: 'llm', name: 'model', start: 1, end: 3 },
  { id: 'f', parent: 'd', kind: 'tool', name: 'spoon', start: 3, end: 4 },
  { id: 'g', parent: 'd', kind: 'llm', name: 'model', start: 4, end: 7 },
].map((step) => ({ ...step, isCall: step.kind === 'llm', error: step.id === 'f' ? 'Too hot' : undefined }));
type Step = (typeof RUN)[number];

const tokens = { input_tokens: 50, output_tokens: 5 };
const micros = (seconds: number): number => Number(nanos(seconds)) / 1000;
const agentOf = ({ id }: Step): string => (id < 'd' ? 'chef' : 'taster');
const genAi = ({ kind, name, isCall }: Step): Record<string, string | number> => ({
  'gen_ai.operation.name': kind,
  ...(isCall
    ? { 'gen_ai.usage.input_tokens': 50, 'gen_ai.usage.output_tokens': 5 }
    : { [`gen_ai.${kind}.name`]: name }),
});
export const overOtlp = (
  steps: Step[],
  attributes: (step: Step) => Record<string, string | number>,
  name = (step: Step) => step.name,
) =>
  request(
    steps.map((step) =>
      span([step.parent, step.id].join('/'), step.start, step.end, attributes(step), { name: name(step) }),
    ),
  );

export const writeInspectLog = (steps: Step[]) => ({
  version: 2,
  eval: { task: 'soup', dataset: { name: 'menu' } },
  samples: [
    {
      id: 7,
      scores: { match: { value: 'C' } },
      attachments: { h: 'salt' },
      events: [
        ...steps.flatMap(({ id, parent, kind, name, start, end, error, isCall }): object[] => {
          const times = { timestamp: iso(start), completed: iso(end) };
          if (isCall) return [{ event: 'model', span_id: parent, output: { usage: tokens }, ...times }];
          const call = {
            event: 'tool',
            span_id: id,
            function: name,
            arguments: { add: 'attachment://h' },
            error: error && { message: error },
            ...times,
          };
          return [
            { event: 'span_begin', id, parent_id: parent, type: kind, name, timestamp: iso(start) },
            ...(kind === 'tool' ? [call] : []),
            { event: 'span_end', id, timestamp: iso(end) },
          ];
        }),
        { event: 'span_begin', id: 's', type: 'scorers', timestamp: iso(8) },
        { event: 'model', span_id: 's', timestamp: iso(8), completed: iso(9), output: { usage: tokens } },
      ],
    },
  ],
});

export const writeLangSmithRuns = (steps: Step[]) =>
  steps.map((step) => ({
    id: step.id,
    trace_id: 'a',
    parent_run_id: step.parent,
    name: step.name,
    run_type: step.kind === 'agent' ? 'chain' : step.kind,
    start_time: iso(step.start),
    end_time: iso(step.end),
    error: step.error,
    extra: { metadata: { lc_agent_name: agentOf(step) } },
    ...(step.isCall && { outputs: { generations: [[{ message: { kwargs: { usage_metadata: tokens } } }]] } }),
    ...(step.id === 'a' && {
      prompt_tokens: 150,
      completion_tokens: 15,
      reference_example_id: 'x1',
      feedback_stats: { tasty: { avg: 0.5 } },
    }),
  }));

export const writeSpanFiles = (steps: Step[]): [format: string, description: string, content: unknown][] => [
  [
    'otlp',
    'the Langfuse SDK',
    overOtlp(steps, (step) => ({
      'langfuse.observation.type': { llm: 'generation', tool: 'tool' }[step.kind] ?? 'span',
      'langfuse.observation.metadata.lc_agent_name': agentOf(step),
      'langfuse.observation.level': step.error ? 'ERROR' : 'DEFAULT',
      'langfuse.observation.usage_details': step.isCall
        ? '{"input":20,"input_cache_read":30,"output":5,"total":55}'
        : '',
    })),
  ],
  ['langsmith', 'runs', lines(...writeLangSmithRuns(steps))],
  [
    'openai-agents',
    'an export',
    {
      data: steps.map(({ id, parent, kind, name, start, end, error, isCall }) => ({
        object: 'trace.span',
        id,
        trace_id: 't',
        parent_id: parent,
        started_at: iso(start),
        ended_at: iso(end),
        error: error && { message: error },
        span_data: isCall
          ? { type: 'generation', usage: tokens }
          : { type: kind === 'tool' ? 'function' : kind, name },
      })),
    },
  ],
  [
    'mlflow',
    'a trace',
    {
      info: { trace_id: 'tr-1' },
      data: {
        spans: steps.map(({ id, parent, kind, name, start, end, error, isCall }) => ({
          span_id: id,
          parent_span_id: parent,
          name,
          start_time_unix_nano: Number(nanos(start)),
          end_time_unix_nano: Number(nanos(end)),
          status: { code: error ? 'STATUS_CODE_ERROR' : 'STATUS_CODE_OK' },
          attributes: {
            'mlflow.spanType': `"${isCall ? 'CHAT_MODEL' : kind.toUpperCase()}"`,
            'mlflow.chat.tokenUsage': isCall ? JSON.stringify(tokens) : 'null',
          },
        })),
      },
    },
  ],
  [
    'jaeger',
    'a download',
    {
      data: [
        {
          traceID: 't',
          spans: steps.map((step) => ({
            traceID: 't',
            spanID: step.id,
            operationName: step.name,
            startTime: micros(step.start),
            duration: 1e6 * (step.end - step.start),
            references: step.parent ? [{ refType: 'CHILD_OF', traceID: 't', spanID: step.parent }] : [],
            tags: Object.entries({ ...genAi(step), error: Boolean(step.error) }).map(([key, value]) => ({
              key,
              value,
            })),
          })),
        },
      ],
    },
  ],
  [
    'zipkin',
    'a list of traces',
    [
      steps.map((step) => ({
        traceId: 't',
        id: step.id,
        parentId: step.parent,
        timestamp: micros(step.start),
        duration: 1e6 * (step.end - step.start),
        localEndpoint: { serviceName: 'kitchen' },
        tags: { ...genAi(step), ...(step.error && { error: '' }) },
      })),
    ],
  ],
  [
    'phoenix',
    'a data frame',
    steps.map(({ id, parent, kind, name, start, end, error, isCall }) => ({
      name,
      span_kind: kind.toUpperCase(),
      parent_id: parent,
      'context.span_id': id,
      'context.trace_id': 't',
      start_time: micros(start) / 1000,
      end_time: micros(end) / 1000,
      status_code: error ? 'ERROR' : 'OK',
      'attributes.llm': isCall ? { token_count: { prompt: 50, completion: 5 } } : null,
    })),
  ],
  ['inspect', 'a JSON log', writeInspectLog(steps)],
  [
    'otel-spans',
    'a dump',
    steps.map((step) => ({
      name: step.name,
      context: { trace_id: 't', span_id: step.id },
      parent_id: step.parent,
      start_time: iso(step.start),
      end_time: iso(step.end),
      status: { status_code: step.error ? 'ERROR' : 'OK' },
      attributes: genAi(step),
    })),
  ],
  [
    'langfuse',
    'observations',
    steps.map(({ id, parent, kind, name, start, end, error, isCall }) => ({
      id,
      traceId: 't',
      parentObservationId: parent,
      name,
      type: isCall ? 'GENERATION' : kind.toUpperCase(),
      startTime: iso(start),
      endTime: iso(end),
      level: error ? 'ERROR' : 'DEFAULT',
      usageDetails: isCall ? tokens : {},
    })),
  ],
];
