import type { Equivalence } from './judge.ts';

export const commonEquivalences: readonly Equivalence[] = [
  {
    figures: /^window\.uncleaned$/,
    change:
      /^either\([^()]+\) → (?:longest|shortest|either)\((?:inbox\.isUncleaned, narrowCheck|narrowCheck\.isUncleaned, inbox)\.isUncleaned\)$/,
    because: 'each is 1 or absent',
  },
  {
    figures: /^(?:window\.withoutExpiry|memory\.rows|narrowCheck\.otherWindow)$/,
    change:
      /window\.uncleaned.* → (?:longest\(window\.requested, window\.default\)|when\(inbox\.isUncleaned, window\.requested\)|when\(narrowCheck\.isUncleaned, narrowCheck\.window\))$/,
    because: 'that is the window of a table without cleanup',
  },
  {
    figures: /^memory\.(?:missedShare|replayWithin)$/,
    change:
      /→ (?:window\.required > )?longest\(window\.withoutExpiry, when\(memory\.expiresKeys, window\.configured\)\)$/,
    because: 'keys that never expire already outlast every bounded delay',
  },
  {
    figures: /^memory\.missedShare$/,
    change: /→ window\.required > total\(window\.withoutExpiry, when\(memory\.expiresKeys, window\.configured\)\)$/,
    because: 'keys that never expire already outlast every bounded delay',
  },
  {
    figures: /^outbox\.(?:insertsPerSecond|rows)$/,
    change: /→ longest\(outbox\.rowsPerEvent, 1\)$/,
    because: 'there is at least one handler',
  },
  {
    figures: /^uniqueKey\.limit$/,
    change: /^ifGiven\(uniqueKey\.keyBytes, .+ → ifGiven\(uniqueKey\.bytesPerRow, /,
    because: 'one follows from the other, so both are present or absent',
  },
  {
    figures: /^loss\.atMostOnce$/,
    change: /^atMost\((?<causes>total\(.+\)), duplicates\.ceiling\) → atMost\(\k<causes>, duplicates\.hop2\)$/,
    because: 'duplicates.hop2 is these causes and one more, under the same ceiling',
  },
  {
    figures: /^window\.default$/,
    change: /^finite\((?<delay>(?:horizon|assumed)\.(?!redelivery|outage)\w+)\) → \k<delay>$/,
    because: 'this delay has a bound as long as no input overflows',
  },
  {
    figures: /^window\.default$/,
    change: /^finite\(horizon\.(?:producerRetry|upstream|outbox)\) → finite\(broker\.required\)$/,
    because: 'broker.required is the longest of these three delays',
  },
  {
    figures: /^window\.requested$/,
    change: /^(?<before>.+), window\.configured\) → \k<before>, window\.default\)$/,
    because: 'the last argument counts only without a stated window',
  },
  {
    figures: /^window\.required$/,
    change:
      /→ longest\((?:horizon\.\w+, ){0,2}broker\.required, (?:horizon\.\w+, ){0,2}horizon\.redelivery, outage\.redeliveryDelay, /,
    because: 'broker.required is the longest of producerRetry, upstream and outbox, and two of them are still there',
  },
  {
    figures: /^observed\.shareOf(?:Unique|Deliveries)$/,
    change: /^(?<other>observed\.\w+ [-+]) observed\.duplicateCount → \k<other> observed\.duplicates$/,
    because: 'this is read where the third count is absent, and then the duplicates were counted',
  },
  {
    figures: /^(?:narrowCheck\.rows|horizon\.outbox)$/,
    change: /^either\((?<time>[\w.]+), noTime\) → (?:total|longest)\(\k<time>, noTime\)$/,
    because: 'a duration is never negative',
  },
  {
    figures: /^narrowCheck\.relayDelay$/,
    change: /^either\((?<outages>outbox\.outage, .+)\) → shortest\(\k<outages>\)$/,
    because: 'horizon.outbox already includes a stated outage',
  },
  {
    figures: /^narrowCheck\.share$/,
    change: /^either\((?<one>narrowCheck\.checksAll), (?<share>.+)\) → longest\(\k<one>, \k<share>\)$/,
    because: 'what is given is 1, and a share is never above it',
  },
  {
    figures: /^outbox\.replayMean$/,
    change: /^either\((?<interval>.+), outbox\.repeated\) → either\(\k<interval>, outbox\.replayWorst\)$/,
    because: 'this is read where there is no interval, and then the worst is what is repeated at once',
  },
  {
    figures: /^memory\.evictsAfter$/,
    change: /^memory\.fits < window\.requested \* workload\.peakFactor → memory\.fits <= /,
    because: 'numbers that fit exactly do not come up',
  },
  {
    figures: /^(?:memory|bloom|cuckoo|observed|broker|effect|position|outbox|design|retry|run)\./,
    change:
      /^either\((?<count>outbox\.relays|memory\.generations|producer\.sendBatch|source\.replicas|effect\.blocksPerInsert|consumer\.handlersPerPartition|inbox\.messagesPerTransaction), 1\) → longest\(\k<count>, 1\)$/,
    because: 'there is one at least',
  },
  {
    figures: /^(?:memory|window)\./,
    change: /^either\((?<share>inbox\.memoryShare|memory\.keptByClear), 1\) → shortest\(\k<share>, 1\)$/,
    because: 'a share is never above all',
  },
  {
    figures: /^(?:horizon\.outage|outage\.unsettled)$/,
    change:
      /^(?!\(?horizons\.outage > sender).+ → (?:outage\.recoveryTime > noTime|ifGiven\(outage\.recoveryTime, .+|.+ : outage\.recoveryTime)$/,
    because: 'an outage is absent or zero together with its drain',
  },
  {
    figures: /^memory\.missedShare$/,
    change: /^either\((?<shares>capped.+)\) → (?:total|longest)\(\k<shares>\)$/,
    because: 'the second share is 0 or absent',
  },
  {
    figures: /^outage\.(?:redeliveryDelay|unsettled)$/,
    change:
      /^(?:horizons\.outage > sender.+ → horizon\.outage > sender.+|ifGiven\(horizons\.outage, .+ → ifGiven\(horizon\.outage, .+)$/,
    because: 'the delay exists with the outage, and exceeds the retries only if the outage does',
  },
  {
    figures: /^narrowCheck\.backlogRows$/,
    change: /→ shortest\(when\(memory\.hasTtl, horizons\.outage\), outage\.recoveryTime\)$/,
    because: 'the recovery includes the outage',
  },
  {
    figures: /^escape\.redelivery$/,
    change: /^horizon\.redelivery > window\.effective → horizon\.redelivery >= window\.effective$/,
    because: 'a horizon as long as the window is later than it by nothing',
  },
  {
    figures: /^escape\.replayMean$/,
    change: /^positive\((?<late>shortest\(memory\.replayWithin, memory\.longest\) - memory\.surest)\) → \k<late>$/,
    because: 'the other factor is nothing where this one is below it',
  },
  {
    figures: /^escape\.replayMean$/,
    change: /^-?memory\.(?:replayWithin|evictsAfter) .+ → -?memory\.(?:replayWithin \/ memory\.fits|fits \* )/,
    because: 'what fits is the mean age, where anything is evicted; the other mention of that age says whether it is',
  },
  {
    figures: /^memory\.fits$/,
    change:
      /^either\((?<one>ifGiven\(memory\.leastKept, 1\)), memory\.refuses\) → (?:either\(memory\.refuses, \k<one>|(?:longest|shortest)\(\k<one>, memory\.refuses)\)$/,
    because: 'both are 1 or absent',
  },
  {
    figures: /^keys\.escaping$/,
    change: /^ifGiven\(keys\.window, .+ → ifGiven\(keys\.retention, /,
    because: 'a window is there where the memory of the provider is',
  },
  {
    figures: /^(?:escape\.replay|keys\.escaping)$/,
    change: /^either\((?<growth>1 \/ positive\(.+\)), 1\) → longest\(\k<growth>, 1\)$/,
    because: 'a replay never gets shorter by what arrives meanwhile',
  },
  {
    figures: /^consumer\.busyTime$/,
    change: /^consumer\.workTime \* (?<copies>longest\(.+\)) → consumer\.meanWorkTime \* \k<copies>$/,
    because: 'this is read where nothing is said to be slow, and then the mean is that of ordinary work',
  },
  {
    figures: /^commit\.fetched$/,
    change: /^shortest\(commit\.fetch, (?<arrived>.+)\) → shortest\(rebalance\.replayWorst, \k<arrived>\)$/,
    because: 'the worst replay is a whole fetch where each fetch is committed',
  },
  {
    figures: /^commit\.(?:fetched|ofUsualFetch)$/,
    change:
      /^(?<before>ifGiven\(.*)commit\.fetch(?<after>, shortest.+) → \k<before>commit\.of(?:Backlog|UsualFetch)\k<after>$/,
    because: 'half of a fetch is given where the fetch is',
  },
  {
    figures: /^lease\.bufferCopiesLeast$/,
    change: /^shortest\(lease\.bufferCopies, (?<part>.+)\) → shortest\(source\.deliveries, \k<part>\)$/,
    because: 'a part of the buffer never takes longer than all of it',
  },
  {
    figures: /^(?:comparison|design)\./,
    change: /^(?<before>.*)position\.bytes(?<after>.*) → \k<before>offsetsTable\.peakBytes\k<after>$/,
    because: 'offset rows never expire, so their peak is their steady size',
  },
  {
    figures: /^shortTable\.sizedRows$/,
    change: /→ (?:narrowCheck\.peakRows|shortTable\.maxRows) > 0 \* oneRow$/,
    because: 'a window is never zero, so only a table without inserts is empty, and it has no expired rows either',
  },
  {
    figures: /^narrowCheck\.bytesPerMinute$/,
    change: /→ narrowCheck\.rowsPerMinute \* inbox\.rowSize$/,
    because: 'this is the stated row size of the table, and its rows already require partitions',
  },
  {
    figures: /^design\..*\.(?:pagesPerInsert|(?:fullPageImages|pageReads|pageWrites|vacuumReads|commits)PerSecond)$/,
    change:
      /^total(?<terms>\(offsetsTable\.\w+, consumerOutbox\.\w+\)) → longest\k<terms>$|^(?<first>total\(offsetsTable\.(?<metric>\w+), shortTable\.\w+, )consumerOutbox\.\w+\) → \k<first>design\.storedPosition\.\k<metric>\)$/,
    because: 'offsets need no pages and no commits of their own',
  },
  {
    figures: /^design\..*\.rows$/,
    change: /^(?<before>.*)consumerOutbox\.rows(?<after>.*) → \k<before>inbox\.dayRows\k<after>$/,
    because: "the consumer's outbox has a row for each new event of one day",
  },
  {
    figures: /^load\.flushTime$/,
    change: /→ (?:shortest\(provision\.replicas, 1\)|either\(provision\.replicas, 2\)) > 0$/,
    because: 'the condition only asks whether there is a standby',
  },
  {
    figures: /^duplicates\.handlerError(?:Worst)?$/,
    change:
      /^error\.failuresPerDay \* error\.repeated > noneLost → error\.failuresPerDay \* error\.repeatedWorst > noneLost$/,
    because: 'the mean and the worst case are zero together',
  },
  {
    figures: /^duplicates\.handlerError(?:Worst)?$/,
    change:
      /^error\.failuresPerDay \* error\.repeated → error\.failuresPerDay \* (?:error\.repeatedWorst|retry\.ownEffect)$/,
    isBroad: true,
    because: 'the last branch is read if nothing fails or nothing is repeated, and is then zero with either factor',
  },
  {
    figures: /^duplicates\.consumerCrash(?:Worst)?$/,
    change: /→ \(source\.deliveries < 2\) \? duplicates\.consumerCrash(?:Worst)? : /,
    because: 'with a single delivery the mean and the worst case are both zero',
  },
  {
    figures: /^duplicates\.rebalance(?:Worst)?$/,
    change: /^either\((?<rates>.+)\) → shortest\(\k<rates>\)$/,
    because: 'taking the crashes out never leaves more rebalances',
  },
  {
    figures: /^commit\.ofUsualFetch$/,
    change: /→ (?:longest\(consumer\.instances|shortest\(positive\(1 - consumer\.utilisation\)), 1\)$/,
    because: 'there is at least one instance, and it is idle at most all of the time',
  },
  {
    figures: /^run\.started$/,
    change: /→ run\.attemptTime \/ consumer\.meanWorkTime$/,
    because: 'an interrupted run lasts until its deadline',
  },
  {
    figures: /^(?:lease\.backlog|crash\.running)$/,
    change: /→ longest\(consumer\.instances, 1\)$/,
    because: 'there is at least one instance',
  },
  {
    figures: /^claim\.expiry$/,
    change: /→ 2 \* inbox\.claim\.held >= oneMinute$/,
    because: 'one minute is already whole',
  },
  {
    figures: /^claim\.expiry$/,
    change: /→ (?:claim\.lastRetry - .+|either\(lease\.ofTheDead, claim\.lastRetry\))$/,
    because: 'this is lease.waits wherever there are claims',
  },
  {
    figures: /^claim\.interruptedPerDay$/,
    change: /→ sender\.deliversOnce >= 0$/,
    because: 'it is 1 or absent',
  },
  {
    figures: /^claim\.repeatedPerDay$/,
    change: /→ longest\(claim\.takenOverPerDay, claim\.retriedPerDay\) > noneLost$/,
    because: 'a sum of counts is positive exactly when the larger one is',
  },
  {
    figures: /^design\.claim\.hop2Left$/,
    change: /^unless\(.+, duplicates\.hop2\) → unless\(.+, design\.keyedInbox\.hop2Left\)$/,
    because: 'an inbox with the same window misses them under the same condition',
  },
  {
    figures: /^(?:escape\.|uniqueKey\.limit$)/,
    change: /^either(?<flag>\(ifGiven\([\w.]+, 1\), 0\)) → (?:total|longest)\k<flag>$/,
    because: 'the first value is 1 or absent',
  },
  {
    figures: /^design\..*\.hop[12]Left$/,
    change: /^longest(?<delay>\([\w.]+, noTime\)) <= .+ → total\k<delay> <= /,
    because: 'a duration is never negative',
  },
  {
    figures: /^design\..*\.hop[12]Left$/,
    change: /^(?<delays>longest\(.+, )noTime\) <= (?<window>[\w.]+) → \k<delays>\k<window>\) <= \k<window>$/,
    because: 'a delay is within a window exactly when the longer of the two is',
  },
  {
    figures: /^uniqueKey\.limit$/,
    change: /→ ifGiven\(source\.partitions, 2\)$/,
    because: 'a negative size is never the largest',
  },
];
