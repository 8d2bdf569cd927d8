/** The pictures of triage: the waiting room, the waits at each acuity level (0 is the most urgent), and the clinicians. */
import type { Host } from '../../../../contract/host.ts';
import type {
  MatrixCell,
  MatrixScene,
  Queue,
  QueueItem,
  QueuesScene,
  Scene,
  SceneStyle,
} from '../../../../contract/scene.ts';
import type { SceneTotals } from '../../../../contract/sceneTotals.ts';
import { describeServers, keepLargest, MAX_ROW_ITEMS, MAX_SERVERS } from '../shared/scene.ts';
import { isWithinTarget, targetSeconds } from './care.ts';
import type { Values } from './params.ts';
import {
  ACUITY_NAMES,
  CONSULTING,
  IDLE,
  isWaiting,
  type Patient,
  treatingLevel,
  type TriageState,
} from './state.ts';

const AXIS_SECONDS = 160 * 60;
const IN_TIME: SceneStyle = { label: 'Patient within target', colour: 'grey' };
const OVERDUE: SceneStyle = { label: 'Patient past target', colour: 'wrong', glyph: '!' };
const TREATING: SceneStyle = { label: 'Treating a patient', colour: 'blue' };
const GIVING_OPINION: SceneStyle = { label: 'Giving a second opinion', colour: 'purple' };
const MAX_CLINICIANS = 32;
/** A patient's size grows with each level of urgency. The scale ends above that, to keep the discs small. */
const LEVEL_SIZES = [6, 5, 4, 3, 2];
const FULL_SIZE = 34;

const HIGH: SceneStyle = { label: 'Emergency or worse', colour: 'ochre' };
const LOW: SceneStyle = { label: 'Other patients', colour: 'grey' };
/** Indexes into `ACUITY_NAMES`. */
const EMERGENCY = 1;
const LESS_URGENT = 3;

const MEAN_WAITS: SceneTotals = {
  label: 'Mean wait so far',
  minScale: 30,
  bars: [
    [{ label: 'Emergency', colour: HIGH.colour, metric: 'environment.wait-2' }],
    [{ label: 'Less urgent', colour: LOW.colour, metric: 'environment.wait-4' }],
  ],
};

const PATIENT: SceneStyle = { label: 'Patient', colour: 'grey' };
/** The bar of outcomes names its colour. */
const LATE: SceneStyle = { ...OVERDUE, label: '' };
const SECOND_OPINION: SceneStyle = { label: 'Further opinion', colour: 'ochre' };
const OUTCOMES: SceneTotals = {
  label: 'Patients so far',
  minScale: 100,
  bars: [
    [
      { label: 'Helped', colour: 'blue', metric: 'environment.helped' },
      { label: 'Misdiagnosed', colour: 'ink', metric: 'environment.misdiagnosed' },
      { label: 'Too late', colour: LATE.colour },
    ],
  ],
};

const CAPTIONS: Record<Values['order'], string> = {
  acuity: 'the most urgent go first',
  first: 'the longest wait goes first',
  target: 'the earliest deadline goes first',
};

/** The number of a treatment's activity is the patient's level as it is shown, from 1. */
function clinicianCell(activity: number): MatrixCell | null {
  if (activity === IDLE) return null;
  return activity === CONSULTING
    ? { style: GIVING_OPINION, text: '?' }
    : { style: TREATING, text: `${activity}` };
}

function cliniciansScene({ activity, servers }: TriageState, { n }: Host): MatrixScene {
  const cells = Array.from(activity.subarray(0, MAX_CLINICIANS), clinicianCell);
  return {
    kind: 'matrix',
    label: 'Clinicians',
    caption: `${servers.busy} of ${n} busy`,
    columns: cells.map(() => ''),
    rows: [{ label: 'Patient’s level', cells }],
  };
}

const isEmergency = (patient?: Patient): patient is Patient =>
  patient !== undefined && patient.level <= EMERGENCY;

/** The latest emergency, if earlier arrivals wait behind it. It counts the line up to the last of those. */
function findOvertaking(
  serving: readonly (Patient | undefined)[],
  line: readonly Patient[],
): Queue['overtaking'] {
  const latest = [...serving, ...line]
    .filter(isEmergency)
    .sort((a, b) => b.id - a.id)
    .at(0);
  if (!latest) return undefined;
  const from = line.findLastIndex(({ id }) => id < latest.id);
  const count = from - line.indexOf(latest);
  return count > 0 ? { id: latest.id, from, text: `An emergency goes ahead of ${count}` } : undefined;
}

function waitingRoomScene(state: TriageState, host: Host, values: Values, waiting: Patient[]): QueuesScene {
  const toItem = (patient: Patient, placeInLine: number): QueueItem => ({
    id: patient.id,
    name: `Patient ${patient.id + 1}, level ${ACUITY_NAMES[patient.level]}`,
    at: placeInLine,
    size: LEVEL_SIZES[patient.level],
    style: patient.level <= EMERGENCY ? HIGH : LOW,
    text: patient.level === EMERGENCY ? 'An emergency waits' : undefined,
  });
  const inOrder = waiting.toSorted((a, b) => a.rank - b.rank || a.id - b.id);
  const serving = Array.from(state.currentPatient.subarray(0, MAX_SERVERS), (id) => state.patients.get(id));
  const held = serving.map((patient) => (patient ? toItem(patient, 0) : null));
  // In order of arrival, an earlier patient waits only if a crash has interrupted the treatment.
  const canOvertake = !state.usesArchitecture && values.order !== 'first';
  // While most less urgent patients still wait, the mean of the few who were seen would mislead.
  const unseen = waiting.filter(({ arrivalLevel }) => arrivalLevel === LESS_URGENT).length;
  const bars = unseen > state.seen[LESS_URGENT] ? MEAN_WAITS.bars.slice(0, 1) : MEAN_WAITS.bars;
  return {
    kind: 'queues',
    label: 'Waiting room',
    caption: state.usesArchitecture ? undefined : CAPTIONS[values.order],
    main: !state.usesArchitecture,
    isLabelled: true,
    size: { label: 'Urgency', unit: '', max: FULL_SIZE },
    serverLabel: 'clinician',
    isMedical: true,
    queues: [
      {
        name: 'Waiting room',
        length: waiting.length,
        items: keepLargest(inOrder.map(toItem)),
        ...describeServers(state, host.n, held),
        overtaking: canOvertake ? findOvertaking(serving, inOrder) : undefined,
      },
    ],
    totals: { ...MEAN_WAITS, bars },
  };
}

/** The waiting room again, with what second opinions cost and what they gain. */
function opinionsScene(state: TriageState, host: Host, values: Values, room: QueuesScene): QueuesScene {
  const [queue] = room.queues;
  const restyle = (item: QueueItem, style: SceneStyle): QueueItem => ({
    ...item,
    style,
    text: undefined,
  });
  const items = queue.items?.map((item) => {
    const patient = state.patients.get(item.id);
    return restyle(item, patient && isWithinTarget(host, values, patient) ? PATIENT : LATE);
  });
  const serving = queue.serving?.map((item, agent) => {
    if (!item) return null;
    // Several clinicians can consult on one patient, so each of their discs needs an id of its own.
    return state.activity[agent] === CONSULTING
      ? restyle({ ...item, id: -1 - agent }, SECOND_OPINION)
      : restyle(item, PATIENT);
  });
  return {
    ...room,
    label: 'Opinions',
    main: false,
    queues: [{ ...queue, items, serving, overtaking: undefined }],
    totals: OUTCOMES,
  };
}

function levelsScene(state: TriageState, host: Host, values: Values, waiting: Patient[]): QueuesScene {
  const { activity, usesArchitecture } = state;
  const toItem = (patient: Patient): QueueItem => ({
    id: patient.id,
    name: `Patient ${patient.id + 1}`,
    at: host.now - patient.arrivedAt,
    style: isWithinTarget(host, values, patient) ? IN_TIME : OVERDUE,
    mark: patient.level < patient.arrivalLevel ? 'Has deteriorated' : undefined,
  });
  const queues = ACUITY_NAMES.map((name, level): Queue => {
    const queued = waiting.filter((patient) => patient.level === level);
    return {
      name,
      length: queued.length,
      target: targetSeconds(values, level),
      items: queued.slice(0, MAX_ROW_ITEMS).map(toItem),
      busy: activity.filter((doing) => doing === treatingLevel(level)).length,
    };
  });
  return {
    kind: 'queues',
    label: 'Waits by level',
    axis: { label: 'Time waited so far', unit: 's', max: AXIS_SECONDS },
    serverLabel: usesArchitecture ? undefined : 'clinician',
    queues,
  };
}

export function scenes(state: TriageState, host: Host, values: Values): Scene[] {
  const waiting = [...state.patients.values()].filter(isWaiting);
  const room = waitingRoomScene(state, host, values, waiting);
  return [
    room,
    levelsScene(state, host, values, waiting),
    ...(state.usesArchitecture
      ? []
      : [cliniciansScene(state, host), opinionsScene(state, host, values, room)]),
  ];
}
