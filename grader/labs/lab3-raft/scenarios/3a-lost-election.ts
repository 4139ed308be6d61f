import { parseRequest, matchRequests, defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['A2', 'A3'],
  points: 1,
  title: 'a candidate starts no more elections once another server has won.',
  note: '11-raft-elections#stepping-down',
  cites: 'Raft §5.2',
  shape: 'story',
  witnesses: {
    two: 'two servers requested votes in the same term',
    led: 'one of the two candidates won that term',
  },
  async run(story) {
    const { nemesis, dice } = story;
    story.startServers(3);
    const [first = '', second = '', voter = ''] = dice.shuffled(story.serverIds);
    const campaigns = new Map<string, number>();
    story.on('send', ({ node, message }) => {
      const request = parseRequest(message);
      if (request?.method === 'RequestVote') campaigns.set(node, request.args.term);
    });
    const inOneTerm = () => campaigns.has(first) && campaigns.get(first) === campaigns.get(second);

    story.note(`${first} and ${second} become candidates in the same term. Requests are slow.`);
    const slow = nemesis.beginFault({ kind: 'skew', node: voter, rate: 0.1 });
    const held = nemesis.hold(matchRequests('RequestVote'));
    story.witness('two', await story.until(inOneTerm, 3000));
    const term = campaigns.get(first);
    held.lift();
    held.release();
    const leader = await story.waitForLeader({ within: 200 });
    const led = leader !== undefined && story.leaderTerm() === term;
    story.witness('led', led, `200 ms after their requests had arrived, nobody led term ${term}`);
    slow.end();
    await story.healCluster();
    await story.sleep(1000);
  },
});
