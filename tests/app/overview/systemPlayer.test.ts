import { range } from 'd3';
import { expect, it } from 'vitest';
import { seekMechanism } from '../../../src/app/overview/store/systemPlayer.ts';
import { LiveSession } from '../../../src/app/session/liveSession.ts';
import { miniatures } from '../../../src/app/views/miniature/draw/miniatures.ts';
import { MAX_AGENTS, overviewSystems, scenarioAt } from '../../../src/content/overview/systems.ts';
import { connect } from '../session/helpers.ts';

const sizes = process.env.MURMURATION_SAMPLE === 'all' ? range(1, MAX_AGENTS + 1) : [1, 2, 16, MAX_AGENTS];

it.each(overviewSystems)('the picture of "$cause" opens on its mechanism', async (system) => {
  const connection = connect();
  for (const agents of sizes) {
    const session = await LiveSession.open(connection, {
      scenario: scenarioAt(system, agents),
      commands: [],
    });
    const time = await seekMechanism(system, session);
    const isShown = miniatures[system.picture].showsMechanism?.(session.data, time) ?? true;
    expect({ agents, isShown, error: session.error }).toEqual({ agents, isShown: true, error: null });
    session.close();
  }
});
