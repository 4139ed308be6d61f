import { matchRequests, defineScenario, parseRequest } from '#kit/lab3';

/** Enough elections to tell whether a server picks a new random timeout for each. */
const TERMS = 13;

export default defineScenario({
  steps: ['A2'],
  points: 1,
  title: 'a candidate that gets too few votes starts another election after a random timeout.',
  note: '11-raft-elections#election-timers',
  cites: 'Raft §5.2',
  shape: 'story',
  extraRules: ['election-timeout'],
  witnesses: {
    candidates: 'every server requested votes in thirteen terms while all requests were lost',
  },
  async run(story) {
    const { nemesis } = story;
    const ids = story.startServers(3);
    const terms = new Map(ids.map((id) => [id, new Set<number>()]));
    story.on('send', ({ node, message }) => {
      const request = parseRequest(message);
      if (request?.method === 'RequestVote') terms.get(node)?.add(request.args.term);
    });
    const asked = (): boolean => [...terms.values()].every(({ size }) => size >= TERMS);
    story.note(`Every vote request is lost until each server has campaigned in ${TERMS} terms.`);
    nemesis.drop(matchRequests('RequestVote'));
    await story.until(asked, 14_000);
    // Wait longer if the program uses pre-vote, since not every timeout then starts an election.
    if (!asked() && story.design.preVotes > 0) await story.until(asked, 46_000);
    const fewest = Math.min(...[...terms.values()].map(({ size }) => size));
    story.witness('candidates', asked(), `a server asked in only ${fewest} terms`);
  },
});
