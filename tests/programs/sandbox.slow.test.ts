import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import type { ProgramModule } from '../../src/engine/contract/program.ts';
import { metricValues } from '../../src/engine/kernel/outcome.ts';
import { load, save } from '../../src/engine/kernel/snapshot.ts';
import type { World } from '../../src/engine/kernel/world.ts';
import { openWorld } from '../../src/engine/open.ts';
import { election } from '../../src/programs/sources/consensus.ts';
import { flooding, pushGossip } from '../../src/programs/sources/dissemination.ts';
import { BINARY_HASH, EXPORT_NAMES, readBinary } from '../../src/programs/sandbox/quickjs.ts';
import { read } from '../helpers/source.ts';
import { failureOf, runFor, withProtocol } from './helpers.ts';

function logOf(world: World): string[] {
  const [{ module, state }] = world.layers;
  return (module as ProgramModule).readLog(state).map(({ text }) => text);
}

function inspect(world: World, agent: number): unknown {
  const [{ module, state, host, values }] = world.layers;
  return module.inspect?.(state, host, values, agent);
}

/** A program whose `init` is on line 3. */
const inInit = (body: string, fields = ''): string => `agent({ ${fields}\ninit() {\n${body}\n} });`;

describe('the QuickJS binding', () => {
  it('describes the installed binary', () => {
    expect(createHash('sha256').update(readBinary()).digest('hex')).toBe(BINARY_HASH);
    const loader = read(
      'node_modules/@jitl/quickjs-wasmfile-release-sync/dist/emscripten-module.browser.mjs',
    );
    for (const [name, minified] of Object.entries(EXPORT_NAMES))
      expect(loader.replaceAll('\n', '')).toContain(`c._${name}=b.${minified};`);
  });

  it('offers programs nothing of the host', () => {
    const names =
      'fetch XMLHttpRequest WebSocket process require self window postMessage importScripts std os';
    const source = inInit(`me.log('${names}'.split(' ').filter((name) => name in globalThis));`);
    expect(logOf(runFor(withProtocol(source, { agents: 1 }), 0))).toEqual(['[]']);
  });
});

describe('a mistake in a program', () => {
  const ping = 'onMessage: { ping() {} }, onTimer: { tick() {} },';
  it.each([
    ['agent({\n  init( {}\n});', /protocol\.source: Line 3: Syntax error/],
    ['const x = 1;', /must call agent/],
    ['import x from "y";\nagent({});', /Line 1: .*without import/],
    ['agent({\n async init() {} });', /Line 2: Handlers cannot be async/],
    ['agent({\n\n onMesage: {} });', /Line 3: The field onMesage does not exist\. Did you mean onMessage\?/],
    ['agent({\n onMessage() {} });', /Line 2: onMessage: a function; expected handlers by name/],
    ['agent({\n act() {} });', /Line 2: .*act is for the learner/],
    [
      'agent({ params: {\n k: { default: 9, min: 0, max: 1 } } });',
      /Line 2: params\.k\.default: 9; expected/,
    ],
    ['agent({ params: { source: { default: 0, min: 0, max: 1 } } });', /"source"; expected another name/],
    ['agent({ colours: Array(99).fill("a") });', /colours: 99; expected at most 24/],
    ['agent(7);', /agent: 7; expected an object/],
    [`agent({}); //${'x'.repeat(50_000)}`, /50013 characters; expected at most 50000/],
    [inInit('me.neighbors;'), /Line 3: me\.neighbors does not exist\. Did you mean me\.neighbours\?/],
    [inInit('me.sned();'), /Did you mean me\.send\?/],
    [inInit('me.params.fanuot;'), /Line 3: me\.params\.fanuot is not declared/],
    [inInit('const { k } = me.params;'), /Line 3: me\.params\.k is not declared/],
    [inInit('me.seen = 1;'), /Line 3: me\.seen does not exist/],
    [inInit('null.x;'), /Line 3: TypeError.* \(agent 0 at 0 s\)/],
    [
      inInit('me.broadcast("pong");', ping),
      /Line 3: "pong" is not declared in onMessage; expected one of ping/,
    ],
    [inInit('me.after(1, "tock");', ping), /Line 3: "tock" is not declared in onTimer/],
    [inInit('me.after("tick", 1);', ping), /Line 3: seconds: "tick"; expected a number/],
    [inInit('me.send("ping", {});', ping), /Line 3: to: "ping"; expected the id of an agent/],
    [inInit('me.broadcast("ping", new Set());', ping), /Line 3: A body cannot contain a Set/],
    [inInit('me.broadcast("ping", [NaN]);', ping), /Line 3: A body cannot contain NaN/],
    [inInit('Date.now();'), /Line 3: Date is not available/],
    [inInit('me.deliver(5);'), /Validity: Agent 0 delivered update 5/],
    [inInit('me.decide("yes");'), /Validity: Agent 0 decided "yes"/],
    [inInit('me.decide(me.input);'), /Agreement: Agent 0 decided \d+, but agent 1/],
    [inInit('me.lead(1);'), /Election safety: Agents 0 and 1 both lead term 1/],
  ])('is reported: %#', (source, message) => {
    expect(failureOf(source)).toMatch(message);
  });

  it('is reported for a send over a missing link', () => {
    const source = inInit('me.send((me.id + 2) % me.n, "ping");', ping);
    expect(failureOf(source, { topology: { id: 'ring' }, agents: 9 })).toMatch(
      /Line 3: Agent 2 is not a neighbour/,
    );
  });
});

describe('a limit', () => {
  const echo = 'onMessage: { ping() { me.broadcast("ping"); } },';
  const restart = 'onTimer: { tick() { me.after(0, "tick"); } },';
  it.each([
    ['an endless loop', inInit('try { while (true) {} } catch {}'), /Line 3: .*endless loop/],
    ['a loop at the top level', '\nfor (;;);', /protocol\.source: Line 2: .*endless loop/],
    ['a slow regular expression', inInit('/(a+)+b/.test("a".repeat(50));'), /Line 3: .*endless loop/],
    ['recursion', 'const f = () => f() + 1;\nagent({ init: f });', /Line 1: .*endless recursion/],
    ['growing memory', inInit('for (const all = []; ; ) all.push(new Uint8Array(1e6));'), /Line 3: .*64 MB/],
    ['a caught allocation', inInit('try { new Uint8Array(1e9); } catch {}'), /64 MB/],
    ['many sends', inInit('for (;;) me.broadcast("ping");', echo), /in flight|20000 times/],
    [
      'a long body',
      inInit('me.broadcast("ping", "x".repeat(1e5));', echo),
      /Line 3: body: 100002 characters/,
    ],
    ['a message storm', inInit('me.broadcast("ping");', echo), /More than 20050 messages are in flight/],
    ['a timer without delay', inInit('me.after(0, "tick");', restart), /Time has stopped advancing/],
    [
      'deep data',
      inInit('let a = []; for (let i = 0; i < 1e5; i++) a = [a]; JSON.stringify(a);'),
      /too deeply/,
    ],
    [
      'a changed runtime',
      inInit('Array.prototype.indexOf = () => 99; me.colour("a");'),
      /colour: 99; expected/,
    ],
  ])('stops %s, and other runs continue', (_name, source, message) => {
    const bystander = runFor(withProtocol(pushGossip), 2);
    expect(failureOf(source)).toMatch(message);
    bystander.advance(8);
    expect(String(bystander.digest)).toBe(String(runFor(withProtocol(pushGossip), 8).digest));
  });

  it('refuses too many agents', () => {
    expect(failureOf(flooding, { agents: 10_001 })).toMatch(/agents: 10001; expected at most 10000/);
  });
});

describe('a run of a program', () => {
  it('accepts TypeScript, and keeps variables private and the disk across a crash', () => {
    const source = `let starts: number = 0;
      interface Disk { starts?: number }
      const disk = me.disk as Disk;
      agent({ init() { disk.starts = (disk.starts ?? 0) + 1; console.log(me.id, ++starts, disk); } });`;
    const commands = [
      { time: 1, do: 'crash', agent: 1 },
      { time: 2, do: 'restart', agent: 1 },
    ] as const;
    expect(logOf(runFor(withProtocol(source, { agents: 2 }), 3, commands))).toEqual([
      '0 1 {starts: 1}',
      '1 1 {starts: 1}',
      '1 1 {starts: 2}',
    ]);
  });

  it('rewinds closures exactly, also when it is inspected or another program runs in between', () => {
    const scenario = withProtocol(election, {
      faults: [{ id: 'crash', betweenSeconds: 2, lastsSeconds: 1 }],
    });
    const straight = runFor(scenario, 20);
    const world = runFor(scenario, 7);
    const snapshot = save(world);
    world.advance(15);
    load(world, snapshot);
    inspect(world, 0);
    runFor(withProtocol(flooding), 5);
    world.advance(20);
    expect(metricValues(straight)['protocol.elections']).toBeGreaterThan(1);
    expect(String(world.digest)).toBe(String(straight.digest));
    expect(Buffer.compare(heapOf(world), heapOf(straight))).toBe(0);
  });

  it('shows state in the inspector without running its getters in the run', () => {
    const source =
      'let reads = 0; me.state = { get reads() { return ++reads; }, ids: new Set([1]) }; agent({});';
    const world = runFor(withProtocol(source), 1);
    inspect(world, 0);
    expect(inspect(world, 0)).toEqual([
      { label: 'state.reads', value: '1' },
      { label: 'state.ids', value: 'Set {1}' },
    ]);
  });

  it('has live parameters', () => {
    const sent = (fanout: number): number =>
      runFor(withProtocol(pushGossip), 20, [{ time: 10, do: 'set', path: 'protocol.fanout', value: fanout }])
        .transport.sent;
    expect(sent(3) - sent(1)).toBe(2 * 5 * 10);
    expect(() =>
      openWorld({ ...withProtocol(''), protocol: { id: 'custom', source: pushGossip, fanout: 9 } }),
    ).toThrow('protocol.fanout: 9; expected a whole number from 1 to 8');
  });
});

function heapOf(world: World): Uint8Array {
  return (save(world).layers[0].state as { image: { heap: Uint8Array } }).image.heap;
}
