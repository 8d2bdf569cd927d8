import { atif } from './logs/atif.ts';
import { chat } from './logs/chat.ts';
import { claudeCode } from './logs/claudeCode.ts';
import { claudeStream } from './logs/claudeStream.ts';
import { codex } from './logs/codex.ts';
import { codexExec } from './logs/codexExec.ts';
import { geminiCli } from './logs/geminiCli.ts';
import { miniSweAgent } from './logs/miniSweAgent.ts';
import { openHands } from './logs/openHands.ts';
import { qwenCode } from './logs/qwenCode.ts';
import { sweAgent } from './logs/sweAgent.ts';
import { tau2Bench, tauBench } from './logs/tauBench.ts';
import { whoAndWhen } from './logs/whoAndWhen.ts';
import { objectsOf, type Reader } from './reader.ts';
import { inspect } from './spans/inspect.ts';
import { jaeger } from './spans/jaeger.ts';
import { langfuse } from './spans/langfuse.ts';
import { langSmith } from './spans/langSmith.ts';
import { mlflow } from './spans/mlflow.ts';
import { openAiAgents } from './spans/openAiAgents.ts';
import { otlp } from './spans/otlp.ts';
import { phoenix, pythonSpans } from './spans/pythonSpans.ts';
import { zipkin } from './spans/zipkin.ts';

/** Specific formats come before the general ones that they resemble, such as Phoenix before Python spans. */
const readers = [
  otlp,
  phoenix,
  pythonSpans,
  langfuse,
  langSmith,
  openAiAgents,
  mlflow,
  jaeger,
  zipkin,
  inspect,
  atif,
  tau2Bench,
  qwenCode,
  claudeCode,
  claudeStream,
  codex,
  codexExec,
  geminiCli,
  miniSweAgent,
  sweAgent,
  chat,
  openHands,
  tauBench,
  whoAndWhen,
];

/** Throws a RangeError for a format that is not read, but would pass for one that is. */
export function detectReader(value: unknown): Reader | undefined {
  const sample = objectsOf(Array.isArray(value) ? value.slice(0, 100) : value);
  if (sample.some(({ type, session_id }) => type === 'init' && session_id))
    throw new RangeError(
      'Gemini CLI’s stream-json output is not supported; expected its session file from ~/.gemini/tmp/PROJECT/chats',
    );
  return readers.find((reader) => sample.some((object) => reader.matches(object)));
}
