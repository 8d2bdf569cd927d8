/** An agent's cycle: take a task, read its messages, go through its context, work, protect the result, and report it. */
import { degree } from '../../../../contract/graph.ts';
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { isLiar } from '../../../../contract/liars.ts';
import { type FinishedTask, RULES, TASK } from './explanation.ts';
import { KINDS, learn, METHODS, NO_METHOD, noteOn, type Outcome } from './notes.ts';
import { modelOf, type Values } from './params.ts';
import {
  chooseQueue,
  countContext,
  findIdleWorker,
  findLead,
  findServers,
  hasLead,
  queueOf,
} from './roles.ts';
import { recordResult } from './scenes.ts';
import { type Job, STEP_TIMER, type TeamState } from './state.ts';
import { drawLabel, drawOther } from './tasks.ts';
import { isWork, turnTo, type Use } from './time.ts';

const REPORT_BYTES = 200;

function beginStep(state: TeamState, host: Host, agent: number, use: Use, seconds: number): void {
  turnTo(state.time, host, agent, use);
  host.after(agent, STEP_TIMER, seconds / host.traits.speed[agent]);
}

export function endStep(state: TeamState, host: Host, values: Values, agent: number): void {
  const job = state.jobs[agent];
  const use = state.time.doing[agent];
  if (!job) {
    turnTo(state.time, host, agent, 'waiting');
    if (use === 'leading') endBriefing(state, host, values);
    else sendReport(state, host, values, agent);
    if (hasLead(host, values)) assignTasks(state, host, values);
    else takeTask(state, host, values, agent);
  } else if (use === 'reading') {
    const kinds = countContext(state, host, values, agent, job.kind);
    beginStep(state, host, agent, 'context', kinds * values.contextSeconds);
  } else if (job.attempt) finishTask(state, host, values, agent, job, job.attempt);
  else attemptTask(state, host, values, agent, job);
}

/** Returns the new task's label. */
export function addTask(state: TeamState, host: Host, values: Values): number {
  const label = drawLabel(state, host, values);
  queueOf(state, values, label).push(label);
  return label;
}

/**
 * Lets the idle agents take tasks, or the lead begin its next briefing. Without a lead, no agent is then idle while a
 * queue that it serves has a task. Most events can rely on that, and need not visit the whole team.
 */
export function assignTasks(state: TeamState, host: Host, values: Values): void {
  const { doing } = state.time;
  const lead = findLead(state, host, values);
  if (lead === NO_AGENT) {
    for (let agent = 0; agent < host.n; agent++)
      if (doing[agent] === 'waiting') takeTask(state, host, values, agent);
    return;
  }
  // A stand-in may still be briefing when the first lead returns.
  const isFree = doing[lead] === 'waiting' && !doing.includes('leading');
  if (!isFree || findIdleWorker(state, lead) === NO_AGENT) return;
  // A lead needs no notes, so it skips its messages.
  state.messagesRead[lead] = host.messagesReceived[lead];
  host.log?.followed(lead, RULES.brief);
  beginStep(state, host, lead, 'leading', values.briefSeconds);
}

function endBriefing(state: TeamState, host: Host, values: Values): void {
  const worker = findIdleWorker(state, findLead(state, host, values));
  if (worker !== NO_AGENT) takeTask(state, host, values, worker);
}

function takeTask(state: TeamState, host: Host, values: Values, agent: number): void {
  const label = chooseQueue(state, host, values, agent).shift();
  if (label === undefined) return;
  const chance = host.chance.at(agent);
  const kind = chance.flip(values.overlap) ? drawOther(chance, KINDS, label) : label;
  const workSeconds = (0.5 + chance.uniform()) * values.taskSeconds;
  state.jobs[agent] = { label, kind, takenAt: host.now, workSeconds, attempt: null };

  const unread = host.messagesReceived[agent] - state.messagesRead[agent];
  state.messagesRead[agent] += unread;
  // The agent has been reading while it waited, at no loss.
  const readMeanwhile = (host.now - state.time.since[agent]) * host.traits.speed[agent];
  beginStep(state, host, agent, 'reading', Math.max(0, unread * values.readSeconds - readMeanwhile));
}

/** The outcome is drawn as the work begins, so that its time can be booked as it passes. */
function attemptTask(state: TeamState, host: Host, values: Values, agent: number, job: Job): void {
  const { kind } = job;
  const chance = host.chance.at(agent);
  const model = modelOf(values, agent);
  const right = state.rightMethods[kind];
  const note = noteOn(state.notes, agent, kind);
  const guess = chance.flip(model.guess) ? right : drawOther(chance, METHODS, right);
  const method = note === NO_METHOD ? guess : note;
  const isSuccess = chance.flip(method === right ? model.success : values.luck);
  job.attempt = { note, outcome: Object.freeze({ kind, method, isSuccess, isWrong: false }) };
  host.log?.followed(agent, note === NO_METHOD ? RULES.guess : RULES.follow);

  const mistake = note === NO_METHOD ? 'guesses' : 'misled';
  const failure = method === right ? 'slips' : mistake;
  beginStep(state, host, agent, isSuccess ? 'solving' : failure, job.workSeconds);
}

function finishTask(
  state: TeamState,
  host: Host,
  values: Values,
  agent: number,
  { workSeconds }: Job,
  { note, outcome }: NonNullable<Job['attempt']>,
): void {
  state.jobs[agent] = null;
  state.finished += 1;
  if (outcome.isSuccess) state.solved[agent] += 1;
  const isNews = learn(state.notes, values, agent, outcome) || values.rule === 'score';
  host.log?.decided(agent, TASK, { note, outcome, use: state.time.doing[agent] } satisfies FinishedTask);

  const honestReport = isNews ? outcome : null;
  const report = isLiar(host, agent) ? makeUpSuccess(state, outcome.kind) : honestReport;
  state.drafts[agent] = degree(host.graph, agent) > 0 ? report : null;
  const checking = values.checks && state.drafts[agent] ? values.checkSeconds : 0;
  const copying = values.standby ? values.standbyShare * workSeconds : 0;
  beginStep(state, host, agent, 'protection', checking + copying);
  const next = addTask(state, host, values);
  recordResult(state, values, agent, { at: host.now, isSolved: outcome.isSuccess, next });
  if (hasLead(host, values)) assignTasks(state, host, values);
  else offerTask(state, host, values, next);
}

/** Gives a new task to the first idle agent that serves it. None is idle if the task has others ahead of it. */
function offerTask(state: TeamState, host: Host, values: Values, label: number): void {
  const queue = queueOf(state, values, label);
  const [first, end] = findServers(host, values, label);
  for (let agent = first; agent < end && queue.length === 1; agent++)
    if (state.time.doing[agent] === 'waiting') takeTask(state, host, values, agent);
}

/** All liars praise the same wrong method. */
const makeUpSuccess = ({ rightMethods }: TeamState, kind: number): Outcome =>
  Object.freeze({ kind, method: (rightMethods[kind] + 1) % METHODS, isSuccess: true, isWrong: true });

function sendReport({ drafts }: TeamState, host: Host, values: Values, agent: number): void {
  const report = drafts[agent];
  if (!report) return;
  drafts[agent] = null;
  const rejection = report.isWrong ? values.catches : values.falseAlarms;
  if (values.checks && host.chance.at(agent).flip(rejection)) return;
  host.log?.followed(agent, RULES.report);
  host.share(agent, host.items.create(agent, report, REPORT_BYTES));
}

/** A crashed agent's task returns to the head of its queue, and the work done on it counts as time down. */
export function abandonWork(state: TeamState, host: Host, values: Values, agent: number): void {
  const { time, jobs, drafts } = state;
  const job = jobs[agent];
  if (job) queueOf(state, values, job.label).unshift(job.label);
  jobs[agent] = null;
  drafts[agent] = null;
  if (isWork(time.doing[agent])) time.doing[agent] = 'down';
  turnTo(time, host, agent, 'down');
}
