/**
 * Reads the failure-attribution logs of Zhang et al. 2025 (arXiv:2505.00212), from Magentic-One and CaptainAgent.
 *
 *   {"history": [{"role": "Orchestrator (-> WebSurfer)", "content": "…"}, …],
 *    "is_correct": false, "mistake_agent": "WebSurfer", "mistake_step": "4", "mistake_reason": "…"}
 */
import type { SpanRecord, TraceRecord } from '../../model.ts';
import { asNumber, asObject, asObjects, asString, contentText, type JsonObject } from '../../values.ts';
import type { Warnings } from '../../warnings.ts';
import { Conversation, isHumanName } from './conversation.ts';
import { matchingObjects, type Reader, toLabels } from '../reader.ts';

const speakerOf = (entry: JsonObject): string | undefined =>
  (asString(entry.name) ?? asString(entry.role))?.trim();

/** Splits "A (-> B)" and "A (thought)". */
function parseSpeaker(speaker: string): { agent: string; to?: string; note?: string } {
  const bracket = speaker.endsWith(')') ? speaker.lastIndexOf('(') : -1;
  if (bracket <= 0) return { agent: speaker };
  const agent = speaker.slice(0, bracket).trim();
  const note = speaker.slice(bracket + 1, -1).trim();
  const to = /^(?:->|→)(.+)/.exec(note)?.[1].trim();
  return to ? { agent, to } : { agent, note };
}

/** Gives an error to the turn that the log blames for the failure. Returns whether it blames any. */
function markMistake(
  log: JsonObject,
  turns: readonly (SpanRecord | undefined)[],
  warnings: Warnings,
): boolean {
  const agent = asString(log.mistake_agent)?.trim();
  const step = asString(log.mistake_step);
  if (agent === undefined && step === undefined) return false;
  const turn = step === undefined ? turns.find((one) => one?.agent === agent) : turns[asNumber(step) ?? -1];
  if (turn)
    turn.error = `Labelled as the mistake of ${agent ?? turn.agent}. ${asString(log.mistake_reason) ?? ''}`;
  else
    warnings.add(
      `mistake_step: ${step ?? 'missing'}; expected a whole number from 0 to ${turns.length - 1}.`,
    );
  return true;
}

/** Adds one entry of the history. `latestReply` is the model's turn before it, whose code a terminal runs. */
function addTurn(
  conversation: Conversation,
  speaker: string,
  output: string,
  latestReply?: SpanRecord,
): SpanRecord {
  const { agent, to, note } = parseSpeaker(speaker);
  if (agent === 'Computer_terminal')
    return conversation.add({
      kind: 'tool',
      name: agent,
      agent: latestReply?.agent,
      input: latestReply?.output,
      output,
    });
  return conversation.add({
    kind: isHumanName(agent) ? 'human' : 'llm',
    name: note || 'Message',
    agent,
    to,
    output,
    // The logs omit the tools of agents such as WebSurfer.
    requestsTool: !isHumanName(agent),
  });
}

function readLog(log: JsonObject, name: string, warnings: Warnings): TraceRecord {
  const conversation = new Conversation();
  // By position in the history, to which `mistake_step` refers. A skipped entry leaves a gap.
  const turns: (SpanRecord | undefined)[] = [];
  let latestReply: SpanRecord | undefined;
  for (const [index, entry] of [log.history].flat().map(asObject).entries()) {
    const speaker = speakerOf(entry);
    if (!speaker) warnings.add(`${name}: skipped history[${index}], which has no name or role.`);
    const turn = speaker
      ? addTurn(conversation, speaker, contentText(entry.content), latestReply)
      : undefined;
    if (turn?.kind === 'llm') latestReply = turn;
    turns.push(turn);
  }
  const hasMistake = markMistake(log, turns, warnings);
  const correct = log.is_correct ?? log.is_corrected;
  if (typeof correct !== 'boolean' && !hasMistake) return conversation.finish(name);
  return {
    ...conversation.finish(name, correct === true ? 'Succeeded' : 'Failed'),
    // `failed` means that a run broke off. A wrong answer is only a score of 0.
    failed: false,
    labels: toLabels({ task: log.question_ID, 'score.correct': correct === true }),
  };
}

export const whoAndWhen: Reader = {
  format: 'who-and-when',
  matches: (log) => asObjects(log.history).some((entry) => speakerOf(entry) && 'content' in entry),
  *read(files, warnings) {
    for (const [log, { name, path }] of matchingObjects(files, whoAndWhen, warnings))
      yield { ...readLog(log, name, warnings), file: path };
  },
};
