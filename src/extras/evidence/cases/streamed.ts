/**
 * A test bench for the reliability cases: one agent streams messages to another through the engine's real
 * mitigations, such as automatic repeat request (ARQ) and error-correcting codes.
 */
import { atOnce } from '../../../engine/contract/resumable.ts';
import type { Envelope } from '../../../engine/contract/envelope.ts';
import { defineProtocol } from '../../../engine/contract/protocol.ts';
import { defineRemedy } from '../../../engine/contract/remedy.ts';
import type { AnyModule, LayerSpec } from '../../../engine/kernel/parts.ts';
import { World } from '../../../engine/kernel/world.ts';
import { ACK } from '../../../engine/modules/remedies/repeat/receiving.ts';
import { partsOf } from '../../../engine/open.ts';
import { defaultScenario, singleUpdate } from '../simulation.ts';

const metadata = { summary: 'A test module that is not in the catalog.', source: 'Evidence.', params: {} };
const messages = [{ id: 'one', label: 'One', glyph: 'payload' as const }];
/** The only message kind of both modules below. */
const MESSAGE = 0;
const SENDER = 0;
const RECEIVER = 1;

export interface StreamState {
  count: number;
  received: number;
  /** When the latest message arrived. */
  lastAt: number;
}

/** Sends all `count` messages at time 0. */
const streamProtocol = (count: number, bytes: number) =>
  defineProtocol<Record<string, never>, StreamState>({
    id: 'stream',
    label: 'Stream',
    ...metadata,
    messages,
    init: () => ({ count, received: 0, lastAt: 0 }),
    begin(_state, host) {
      for (let i = 0; i < count; i++) host.send(SENDER, RECEIVER, MESSAGE, i, undefined, bytes);
    },
    receive(state, host) {
      state.received += 1;
      state.lastAt = host.now;
    },
  });

/** Opens a two-agent simulation whose only traffic is the stream. */
function openStreamWorld(
  scenario: object,
  count: number,
  bytes: number,
  extraLayers: readonly LayerSpec[] = [],
): World {
  const parts = partsOf({
    ...defaultScenario,
    agents: 2,
    environment: { ...singleUpdate, meanSeconds: 1000 },
    ...scenario,
  });
  // A scenario can only name modules in the catalog, so flooding stands in for the stream until here.
  const layers = parts.layers.map((layer) =>
    layer.path === 'protocol'
      ? { ...layer, part: streamProtocol(count, bytes) as unknown as AnyModule }
      : layer,
  );
  const world = new World({ ...parts, layers: [...layers, ...extraLayers] }, [], { checks: false });
  atOnce(world.startup.initialization);
  return world;
}

/** The message size and the bandwidth per second, so that sending a message takes one second. */
const BYTES = 1000;

/** Sits between ARQ and a lossless network. It drops data packets but never Acks, as textbooks assume. */
const dataLoss = (loss: number) =>
  defineRemedy<Record<string, never>, null>({
    id: 'spoiler',
    label: 'Data loss',
    ...metadata,
    messages,
    init: () => null,
    // `carry` intercepts every outgoing message. Its copy is sent with a flag that says whether to drop it.
    carry(_state, host, _values, envelope) {
      const isLost = envelope.kind !== ACK && host.moduleRandom.uniform() < loss;
      host.send(envelope.from, envelope.to, MESSAGE, isLost ? 1 : 0, envelope, envelope.bytes);
    },
    receive(_state, host, _values, _to, _from, _kind, isLost, envelope) {
      if (isLost === 0) host.deliver(envelope as Envelope);
    },
  });

/** A stream under ARQ, with a timeout just above the round-trip time. */
export function openArqStream(
  arq: { scheme: string; window?: number },
  { count, delay, loss, seed }: { count: number; delay: number; loss: number; seed: number },
): World {
  const waitSeconds = 2 * delay * (1 + 1e-4);
  const scenario = {
    seed,
    network: { id: 'constant', meanSeconds: delay, bandwidth: BYTES },
    remedies: [{ id: 'repeat', ...arq, patience: 'fixed', waitSeconds, headerBytes: 0, repeats: 1000 }],
  };
  const lossLayer = {
    path: 'remedies.1',
    part: dataLoss(loss) as unknown as AnyModule,
    choice: { id: 'spoiler' },
  };
  return openStreamWorld(scenario, count, BYTES, [lossLayer]);
}

/** Runs a stream to its end over a link with bit errors. */
export function runCorruptedStream(
  remedies: object[],
  { count, bytes, bitErrors, seed }: { count: number; bytes: number; bitErrors: number; seed: number },
): World {
  // One fault that never ends (`lastsSeconds: 0`) corrupts the messages of the first agent, the sender.
  const noise = { id: 'garbled', law: 'once', lastsSeconds: 0, who: 'first', many: 1, bitErrors };
  const world = openStreamWorld(
    { seed, network: { id: 'constant' }, faults: [noise], remedies },
    count,
    bytes,
  );
  world.advance(10_000);
  return world;
}
