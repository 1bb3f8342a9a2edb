# One of three etcd members fails: a follower is killed, then the leader, and finally a follower loses power.
formatVersion: 1
name: etcd-member-down
title: { en: 'Raft: what if an etcd member fails?', zh-CN: Raft：一个 etcd 成员宕机会怎样？ }
about:
  en: >-
    The cluster’s state is stored in [[**etcd**]], the control plane’s key-value store. Losing that data would mean losing every object,
    including your shop’s Deployment, so this cluster replicates the data across three etcd members. What if one of them fails?
  zh-CN: >-
    [[**etcd**]] 是控制平面的键值存储，保存着集群的状态。这些数据一旦丢失，所有对象都将不复存在，小店的 Deployment 也不例外。所以这个集群有三个 etcd 成员，各存一份数据。其中一个成员宕机会怎样？
moment: new-leader
seed: 7
topology: { controlPlanes: 1, etcd: 3, nodes: 2 }
settle: 20s
view: architecture
look: [etcd, nodes]
prepare:
  - kubectl: create deployment web --image=nginx:1.29 --replicas=2
  - kubectl: create service loadbalancer web --tcp=80:80
  - until:
      - pods: { prefix: web-, phase: Running, ready: true, count: 2 }
  - wait: 5s
  - requests: { service: default/web }
  - wait: 4s
chapters:
  - id: three
    title: { en: Three members, zh-CN: 三个成员 }
    intro:
      en: When the cluster started, the three members elected a leader.
      zh-CN: 集群启动时，三个成员选出了一个 Leader。
    milestones:
      - id: elected
        short: { en: leader, zh-CN: Leader }
        title: { en: etcd has one leader and two followers, zh-CN: 一个 Leader，两个 Follower }
        text:
          en: |-
            If the members wrote independently, their data would diverge. Instead, they elect a **leader**, which appends each write to its log as a numbered entry and replicates it to the **followers**. This consensus algorithm is called **Raft**.

            At startup, each member waits a random time for a leader’s heartbeat. The first to time out requests votes. Once elected, it sends a heartbeat every 100 ms by default.

            Why are there so many Lease updates in the log? The kubelets, the controller manager and the scheduler keep renewing their Leases, so the log grows even in an idle cluster.
          zh-CN: |-
            如果三个成员各写各的，数据就会不一致。所以先选出一个 **Leader**，由它给每次写入编号，追加到日志里，再复制给两个 **Follower**。这套共识算法叫 **Raft**。

            启动时，每个成员都等待 Leader 的心跳，超时时间是随机的。最先超时的成员发起选举，当选后默认每 100 毫秒发送一次心跳。

            日志里为什么有这么多租约（Lease）更新记录？因为 kubelet、kube-controller-manager 和调度器都在定期续租，所以即使集群空闲，日志也在增长。
        look: [etcd-log, etcd]
        subject: [member/leader]
        on: { type: raft-state, role: leader }
  - id: follower-fails
    title: { en: A follower fails, zh-CN: 停掉 Follower }
    intro:
      en: Stop one of the two followers.
      zh-CN: 停掉两个 Follower 中的一个。
    do:
      - fault: { fault: process-down, target: $follower }
        as: follower
      - wait: 1s
    milestones:
      - id: follower-down
        handsOn:
          ask:
            en: Stop one of the two followers.
            zh-CN: 停掉一个 Follower。
          form: switch
          goal:
            - etcdMembers: [2]
            - etcdLeader: true
            - never: { type: raft, inner: MsgVote }
        short: { en: 2 left, zh-CN: 剩 2 个 }
        title: { en: 'A follower stops, leaving two members', zh-CN: 一个 Follower 停止，还剩两个成员 }
        text:
          en: |-
            The follower’s process has exited, so its log stops growing. Its machine is still running, so the operating system closes the connections, and [[kube-apiserver]] immediately switches to the other two members. The leader keeps trying to reach the follower.
          zh-CN: |-
            Follower 的进程退出了，日志不再增长。机器还在运行，操作系统会关闭该进程的连接，所以 [[kube-apiserver]] 立刻改用另外两个成员。Leader 则继续尝试联系这个 Follower。
        look: [etcd-log, etcd]
        subject: [member/leader, member/follower, commit]
        on: { type: process, step: down, target: '/^etcd-/' }
    questions:
      - id: still-writes
        after: follower-down
        review: { subject: [member/etcd-1] }
        premise:
          en: One follower in a three-member etcd cluster has stopped.
          zh-CN: etcd 有 3 个成员，其中一个 Follower 停止了。
        ask:
          en: Can etcd still commit writes?
          zh-CN: 现在还能写入吗？
        options:
          - id: slowly
            text: { en: 'Yes, but slowly', zh-CN: 能，不过会变慢 }
            right: false
            because:
              en: Writes are as fast as before, because the leader doesn’t wait for the stopped member.
              zh-CN: 和平时一样快，Leader 不用等停掉的成员。
          - id: 'no'
            text: { en: 'No, it needs all three', zh-CN: 不能，少了一个成员 }
            right: false
            because:
              en: A write is committed once two of the three members have stored it.
              zh-CN: 3 个成员中有 2 个保存成功，写入就能提交。
          - id: 'yes'
            text: { en: 'Yes, as usual', zh-CN: 能，和平时一样 }
            right: true
            because:
              en: Two of three members are a majority, which is enough to commit.
              zh-CN: 剩下的 2 个成员仍然过半数，足以提交写入。
  - id: write
    title: { en: Write, zh-CN: 写入 }
    intro:
      en: Create an object while the member is down.
      zh-CN: 在这个成员停止期间创建一个对象。
    do:
      - kubectl: create configmap first
    milestones:
      - id: two-of-three
        handsOn:
          ask:
            en: Test a write by creating a ConfigMap named `first`.
            zh-CN: 创建一个名为 `first` 的 ConfigMap，测试能否写入。
          form: blank
          gap: configmap
          goal:
            - event: { type: storage, op: put, resource: configmaps, object: default/first }
        short: { en: 2 of 3, zh-CN: 2 / 3 }
        title: { en: Two of three members form a quorum, zh-CN: 两个成员就能构成多数派 }
        text:
          en: |-
            Once a majority of members has stored your entry, it’s committed and won’t be lost. That majority is called a **quorum**. Any two quorums share a member, so every future quorum includes a member with your entry.

            If another member fails, etcd can’t commit any writes. You’ll try that in the next lesson.
          zh-CN: |-
            一组成员只要数量过半，就构成**多数派**（quorum）。多数派保存了日志条目，写入就算提交，不会再丢失。因为任意两个多数派必有交集，所以今后的多数派里总有成员存有这个条目。

            如果再停一个成员，etcd 就无法写入了。下一课会演示这种情况。
        look: [etcd-log, etcd]
        subject: [commit]
        proof: { kind: none }
        on: { type: storage, op: put, resource: configmaps, object: default/first }
        after: follower-down
  - id: follower-returns
    title: { en: Recovery, zh-CN: 恢复 }
    intro:
      en: Start the member again.
      zh-CN: 重新启动这个成员。
    do:
      - heal: follower
      - wait: 1s
    milestones:
      - id: follower-back
        short: { en: restarted, zh-CN: 恢复 }
        title: { en: The follower restarts, zh-CN: 成员恢复 }
        text:
          en: The member loads its data from disk.
          zh-CN: 这个成员从磁盘加载数据。
        on: { type: process, step: up, target: $follower-down.target }
        after: two-of-three
      - id: caught-up
        joins: true
        short: { en: catches up, zh-CN: 追平 }
        title: { en: The follower catches up with the leader, zh-CN: Follower 追平日志 }
        text:
          en: |-
            The follower still has its old log on disk. The leader finds where that log ends and sends the missing entries. This is ordinary **log replication**, so there’s nothing for you to repair.

            If a follower falls so far behind that the leader has already discarded the missing entries, the leader sends a full **snapshot** instead.
          zh-CN: |-
            Follower 原来的日志还在磁盘上。Leader 确认它的进度后，补发缺少的条目。这就是正常的**日志复制**，不需要手动修复。

            如果 Follower 落后太多，所需的条目已被清理，Leader 就改为发送一份完整的**快照**。
        look: [etcd-log, etcd]
        subject: [member/etcd-1]
        on: { type: raft-entry, step: persisted, process: $follower-down.target }
        after: follower-back
    questions:
      - id: next-write
        after: caught-up
        premise:
          en: All three etcd members are running.
          zh-CN: etcd 的 3 个成员都在运行。
        ask:
          en: The leader crashes just before your write arrives. What happens to the write?
          zh-CN: 如果 Leader 刚崩溃，你就发出一个写请求，这个请求会怎样？
        options:
          - id: waits
            text: { en: It succeeds after the election, zh-CN: 选举结束后写入成功 }
            right: false
            because:
              en: A follower forwards the write to the stopped leader and never resends it.
              zh-CN: Follower 把写请求转发给了已停止的 Leader，之后不会重发。
          - id: follower
            text: { en: A follower commits it, zh-CN: 由 Follower 提交 }
            right: false
            because:
              en: A follower can’t commit writes. It can only forward them to the leader.
              zh-CN: Follower 不能自己提交写入，只能转发给 Leader。
          - id: fails
            text: { en: It times out, zh-CN: 超时失败 }
            right: true
            because:
              en: A follower forwards it to the stopped leader, and waits 7 seconds for a result.
              zh-CN: Follower 把写请求转发给已停止的 Leader，7 秒后超时。
    expect:
      - etcdLeader: true
  - id: leader-fails
    title: { en: The leader fails, zh-CN: 停掉 Leader }
    intro:
      en: Stop the leader just before a write.
      zh-CN: 正要写入时，停掉 Leader。
    do:
      - fault: { fault: process-down, target: $leader }
        as: leader
      - kubectl: create configmap second
    milestones:
      - id: leader-down
        handsOn:
          ask:
            en: Stop the leader.
            zh-CN: 停掉 Leader。
          form: switch
          goal:
            - etcdMembers: [2]
            - etcdLeader: false
        short: { en: no leader, zh-CN: 没有 Leader }
        title: { en: The leader stops, zh-CN: Leader 停止 }
        text:
          en: The leader stops.
          zh-CN: Leader 停止。
        on: { type: process, step: down, target: '/^etcd-/' }
        after: caught-up
      - id: asked
        joins: true
        short: { en: write, zh-CN: 写入 }
        title: { en: 'Without a leader, the write hangs', zh-CN: 没有 Leader，写入卡住了 }
        text:
          en: |-
            Your write reaches a follower, which hasn’t noticed the failure and forwards the write to the stopped leader. The two remaining members are still a quorum, but they need a new leader. Without heartbeats, their election timers will soon expire.
          zh-CN: |-
            收到写请求的 Follower 还没发现故障，把请求转发给了已停止的 Leader。剩下 2 个成员仍构成多数派，但要先选出新 Leader。由于收不到心跳，它们的选举计时器即将超时。
        look: [etcd-log, etcd]
        subject: [process/kube-apiserver, member/etcd-2]
        hops:
          - { type: process, step: down, target: '/^etcd-/' }
          - { type: request, from: kubectl, method: POST, resource: configmaps }
        on: { type: request, from: kubectl, method: POST, resource: configmaps }
        after: leader-down
      - id: pre-vote
        short: { en: pre-vote, zh-CN: 预投票 }
        title: { en: A follower’s election timer expires, zh-CN: 选举计时器超时 }
        text:
          en: A follower’s election timer expires.
          zh-CN: 一个 Follower 的选举计时器超时了。
        on: { type: raft, inner: MsgPreVote }
        after: leader-down
      - id: vote
        joins: true
        short: { en: election, zh-CN: 选举 }
        title: { en: An election begins, zh-CN: 发起选举 }
        text:
          en: The candidate requests votes.
          zh-CN: 这个 Follower 成为 Candidate（候选者），请求其他成员投票。
        on: { type: raft, inner: MsgVote }
        after: pre-vote
      - id: new-leader
        joins: true
        short: { en: new leader, zh-CN: 新 Leader }
        title: { en: The remaining members elect a new leader, zh-CN: 剩下的成员选出新 Leader }
        text:
          en: |-
            After about a second without heartbeats, one follower starts a **leader election** for a new **term**. It votes for itself, and the other member’s vote gives it a quorum. Only a member that has every committed entry can win.

            Before an election, a member checks whether it could win (a pre-vote), which keeps a partitioned member from disrupting the cluster when it reconnects. Terms are numbered, and each member votes at most once per term. The new leader begins its term with an empty entry.
          zh-CN: |-
            一个 Follower 约 1 秒没收到心跳，便发起**选主**，进入新的**任期**（term）。它自己的一票加上另一个成员的一票，正好构成多数派。缺少已提交条目的成员无法当选，所以已提交的数据不会丢失。

            正式选举前，成员会先确认自己能否当选（预投票），以免断网的成员恢复后干扰集群。任期依次编号，每个成员在一个任期里最多投一票。新 Leader 上任后会先写入一个空条目。
        look: [etcd-log, etcd]
        subject: [member/leader]
        on: { type: raft-state, role: leader }
        from: vote
      - id: write-fails
        short: { en: timeout, zh-CN: 超时 }
        title: { en: Your write fails after 7 seconds, zh-CN: 7 秒后，写入失败 }
        text:
          en: |-
            The election took only a second, but the new leader never received your write. After 7 seconds, the follower stops waiting and reports `request timed out`. Your Pods kept serving, because their traffic doesn’t depend on etcd.
          zh-CN: |-
            选举只用了 1 秒，但新 Leader 从未收到你的写请求。Follower 等满 7 秒，返回 `request timed out`。Pod 一直在正常服务，因为业务流量不依赖 etcd。
        look: [kubectl, etcd]
        subject: [process/kubectl]
        hops:
          - { type: etcd-response, error: /timed out/ }
          - { type: response, to: kubectl, resource: configmaps }
        proof: { kind: output }
        on: { type: output, stderr: /request timed out/ }
        after: new-leader
    expect:
      - output: { exitCode: 1 }
      - etcdLeader: true
  - id: retry
    title: { en: Retry, zh-CN: 重试 }
    intro:
      en: Run the same command again.
      zh-CN: 再执行一次同样的命令。
    do:
      - kubectl: create configmap second
    milestones:
      - id: goes-on
        short: { en: retry, zh-CN: 重试 }
        title: { en: The client must retry a failed write, zh-CN: 失败的写入要由客户端重试 }
        text:
          en: |-
            Your retry succeeds. [[kube-apiserver]] doesn’t resend a write that timed out, because it can’t tell whether etcd stored it. Retrying is the client’s job: controllers and kubelets do it automatically, and your scripts need to do it too.

            If the old leader had replicated the write just before it stopped, the write could have been committed despite the error. Your retry would then fail because the ConfigMap already exists. In scripts, prefer idempotent commands such as `kubectl apply`, which are safe to repeat.
          zh-CN: |-
            重试成功了。[[kube-apiserver]] 无法确定超时的写入是否已存进 etcd，所以不会重发。重试是客户端的责任：控制器和 kubelet 会自动重试，你的脚本也需要这样做。

            如果旧 Leader 停止前刚好把这次写入复制了出去，那么即使报了错，写入仍可能被提交，重试时就会提示 ConfigMap 已存在。脚本里最好用 `kubectl apply` 这类幂等的命令，重复执行也是安全的。
        look: [etcd-log, etcd]
        subject: [commit]
        proof: { kind: none }
        on: { type: storage, op: put, resource: configmaps, object: default/second }
        after: write-fails
    questions:
      - id: who-leads
        after: goes-on
        premise:
          en: The etcd leader crashed, and a new one was elected.
          zh-CN: etcd 的 Leader 崩溃后，集群选出了新 Leader。
        ask:
          en: The old leader restarts. Which one is the leader now?
          zh-CN: 旧 Leader 恢复后，谁是 Leader？
        options:
          - id: old
            text: { en: The old one, zh-CN: 旧的 }
            right: false
            because:
              en: Every member starts as a follower, even a former leader.
              zh-CN: 每个成员启动时都是 Follower，旧 Leader 也不例外。
          - id: new
            text: { en: The new one, zh-CN: 新的 }
            right: true
            because:
              en: A leader keeps its role while it stays in contact with a quorum.
              zh-CN: 只要新 Leader 与多数派保持联系，就不需要重新选主。
          - id: both
            text: { en: Both of them, zh-CN: 两个都是 }
            right: false
            because:
              en: Raft allows at most one leader per term, and the old term is over.
              zh-CN: 每个任期最多只有一个 Leader，而旧任期已经结束。
    expect:
      - output: { exitCode: 0 }
      - etcdLeader: true
  - id: leader-returns
    title: { en: All three up, zh-CN: 全部恢复 }
    intro:
      en: Start the old leader again.
      zh-CN: 重新启动旧 Leader。
    do:
      - heal: leader
      # kube-apiserver reconnects after a backoff, and the next chapter needs all three connections.
      - wait: 20s
    milestones:
      - id: old-back
        short: { en: restarted, zh-CN: 恢复 }
        title: { en: The old leader restarts, zh-CN: 旧 Leader 恢复 }
        text:
          en: The old leader starts.
          zh-CN: 旧 Leader 启动。
        on: { type: process, step: up, target: $leader-down.target }
        after: goes-on
      - id: old-caught-up
        joins: true
        short: { en: catches up, zh-CN: 追平 }
        title: { en: The old leader rejoins as a follower, zh-CN: 旧 Leader 成了 Follower }
        text:
          en: |-
            The new leader sends the missing entries, so all three members are up to date. etcd can tolerate one failure again.

            What if the old leader had appended an entry but never replicated it? That uncommitted entry would now be overwritten. This is safe because the write was never confirmed to the client.
          zh-CN: |-
            新 Leader 补发了缺少的条目，三个成员的数据恢复一致。etcd 又能容忍一个成员故障了。

            如果旧 Leader 追加过某个条目，却没来得及复制，这个未提交的条目现在就会被覆盖。这是安全的，因为客户端从未收到写入成功的响应。
        look: [etcd-log, etcd]
        subject: [member/etcd-2]
        on: { type: raft-entry, step: persisted, process: $leader-down.target }
        after: old-back
    expect:
      - etcdLeader: true
  - id: power-fails
    title: { en: Power failure, zh-CN: 断电 }
    intro:
      en: This time, cut the power to a follower’s machine. Then send three writes.
      zh-CN: 这次切断一个 Follower 所在机器的电源，再连续写入三次。
    do:
      # With this seed, etcd-2 is the old leader and receives the first write.
      - fault: { fault: host-down, target: etcd-2 }
      - shell: for name in a b c; do kubectl create configmap $name; done
    milestones:
      - id: power-lost
        short: { en: power lost, zh-CN: 断电 }
        title: { en: A machine without power can’t close its connections, zh-CN: 机器断电，连接来不及关闭 }
        text:
          en: |-
            etcd still has a leader and a quorum. But this time nothing closes the follower’s connections, so [[kube-apiserver]] doesn’t notice the failure yet. It keeps sending its requests to all three members in turn (round robin).
          zh-CN: |-
            etcd 仍有 Leader 和多数派。但这次 Follower 的连接没有关闭，[[kube-apiserver]] 暂时发现不了故障，仍把请求轮流发给三个成员（round robin）。
        look: [walkthrough, kube-apiserver-1, etcd]
        subject: [process/kube-apiserver, member/etcd-2]
        on: { type: host, step: down }
        after: old-caught-up
      - id: every-third
        short: { en: 1 in 3 fails, zh-CN: 1/3 失败 }
        title: { en: 'For 11 seconds, every third write fails', zh-CN: 11 秒内，每三次写入就有一次失败 }
        text:
          en: |-
            Two writes succeeded. The write sent to the failed member hung until the connection timed out after 11 seconds. From now on, [[kube-apiserver]] uses only the other two members.

            Every third read hangs too, but kube-apiserver then retries it on another member. If a Lease renewal hangs, the scheduler or the controller manager may lose its Lease and restart.

            Here, kube-apiserver has the addresses of all three members. In the default layout of kubeadm, a cluster installer, each kube-apiserver uses only the member on its own machine.
          zh-CN: |-
            两次写入成功了。发给断电成员的那一次一直没有响应，最终因连接超时而失败（本例中等了 11 秒）。此后 [[kube-apiserver]] 只使用另外两个成员。

            读请求同样有三分之一会卡住，但 kube-apiserver 随后会换一个成员重试。如果卡住的是续租请求，调度器或 kube-controller-manager 可能因失去租约而重启。

            这里的 kube-apiserver 配置了三个成员的地址。在集群安装工具 kubeadm 的默认部署中，每个 kube-apiserver 只访问本机的成员。
        look: [walkthrough, kubectl, kube-apiserver-1, etcd]
        subject: [process/kubectl, member/etcd-2]
        hops:
          - { type: request, from: kubectl, method: POST, resource: configmaps }
          - { type: etcd-request, op: txn, key: /configmaps/ }
          - { type: response, to: kubectl, resource: configmaps, status: '500' }
        proof: { kind: output }
        on: { type: output, exitCode: ['0', '1'] }
        after: power-lost
    expect:
      - event: { type: output, stderr: /connection timed out/ }
  - id: two-remain
    title: { en: Two members, zh-CN: 两个成员 }
    intro:
      en: Leave the machine off, and send three more writes.
      zh-CN: 让机器保持断电，再写入三次。
    do:
      - shell: for name in d e f; do kubectl create configmap $name; done
    milestones:
      - id: recovered
        short: { en: recovered, zh-CN: 恢复正常 }
        title: { en: All writes succeed with two members, zh-CN: 只剩两个成员，写入全部成功 }
        text:
          en: |-
            The machine is still off, yet all three writes succeed immediately. Two of three members are enough: a failure can cause errors for a few seconds, but no committed write is lost.
          zh-CN: |-
            机器仍然断电，三次写入却都立刻成功。3 个成员中有 2 个正常，etcd 就能工作。故障可能造成短暂的报错，但已提交的写入不会丢失。
        look: [kubectl, kube-apiserver-1, etcd]
        subject: [member/etcd-1, member/etcd-3]
        hops:
          - { type: request, from: kubectl, method: POST, resource: configmaps }
          - { type: etcd-request, op: txn, key: /configmaps/ }
          - { type: response, to: kubectl, resource: configmaps }
        proof: { kind: output }
        on: { type: output, stdout: /f created/ }
        after: every-third
recap:
  - lead: { en: 2 of 3, zh-CN: 2 / 3 }
    text:
      en: A quorum stores each committed write, so one member can fail without data loss. Stopping a follower’s process didn’t even delay a write.
      zh-CN: 多数派保存条目后，写入才算提交，所以一个成员故障不会丢数据。停掉一个 Follower 的进程后，写入甚至没有变慢。
  - lead: { en: 7 s, zh-CN: 7 秒 }
    text:
      en: A new leader is elected in about a second, but writes forwarded to the old leader fail after 7 seconds. The client must retry them.
      zh-CN: 选出新 Leader 只要 1 秒左右，但转发给旧 Leader 的写入会在 7 秒后失败，需要客户端重试。
  - lead: { en: 11 s, zh-CN: 11 秒 }
    text:
      en: When a follower in this cluster loses power, every third write fails until kube-apiserver’s connection to it times out.
      zh-CN: 本例中，一个 Follower 断电后，每三次写入就有一次失败，直到 kube-apiserver 与它的连接超时。
experiment:
  question: { en: Can two members crash without a failed write?, zh-CN: 两个成员崩溃，写入能不能不受影响？ }
  description:
    en: A follower crashes, and then a second member does. You choose the cluster size and whether the second member to crash is the leader or a follower. A client writes twice a second, with a one-second timeout.
    zh-CN: 一个 Follower 崩溃后，又有一个成员崩溃。集群有几个成员、第二次崩溃的是 Leader 还是 Follower，都由你决定。客户端每秒写入 2 次，超时时间为 1 秒。
  lesson:
    en: Five members tolerate two failures. But even with a quorum, losing the leader interrupts writes until a new one is elected. Adding members doesn’t prevent that, so clients must retry.
    zh-CN: 五成员集群能容忍 2 个成员故障。但 Leader 一旦崩溃，即使多数派还在，新 Leader 选出前的写入也可能超时。增加成员也无法避免这一点，所以客户端必须重试。
  reached: { en: 'The leader kept running, and three of five members form a quorum.', zh-CN: Leader 还在，5 个成员剩下 3 个，仍构成多数派。 }
  parameters:
    - { field: topology.etcd, values: [3, 5, 7] }
    - { name: second, values: [leader, follower] }
  yaml: |
    topology:
      etcd:
    crashes:
      first: follower
      second:
  topology: { etcd: 3, nodes: 1 }
  do:
    - repeat: 10
      do: &write
        - { kubectl: create -f note.yaml, files: { note.yaml: '{ apiVersion: v1, kind: ConfigMap, metadata: { generateName: note- } }' }, background: true }
        - wait: 500ms
    - mark: { en: first crash, zh-CN: 第一次崩溃 }
    - fault: { fault: process-down, target: $follower }
    - { repeat: 20, do: *write }
    - mark: { en: second crash, zh-CN: 第二次崩溃 }
    - { when: { second: leader }, do: [{ fault: { fault: process-down, target: $leader } }] }
    - { when: { second: follower }, do: [{ fault: { fault: process-down, target: $follower } }] }
    - { repeat: 28, do: *write }
    - wait: 1s
  requests:
    title: { en: Writes, zh-CN: 写入 }
    on: { type: request, from: kubectl, method: POST, resource: configmaps }
  lanes: [{ members: etcd }]
  rows: 7
  measures:
    late:
      count: lost
      atMost: 0
      unit: { en: late or failed writes, zh-CN: 次写入超时或失败 }
      missed:
        en: 'Writes need both a leader and a quorum. Members still running: {left} of {etcd}.'
        zh-CN: 写入既需要 Leader，也需要多数派。{etcd} 个成员还剩 {left} 个。
    members:
      parameter: etcd
      atMost: 5
      unit: { en: members, zh-CN: 个成员 }
      missed: { en: 'That works, but you don’t need {etcd} members to tolerate two failures.', zh-CN: '这样可行，但要容忍 2 个成员故障，用不着 {etcd} 个成员。' }
    left: { last: [ready, unready] }
  tour:
    - set: { etcd: 3, second: follower }
      say: { en: 'One member out of three isn’t a quorum, even if it’s the leader.', zh-CN: 3 个成员只剩 1 个，即使它是 Leader，也无法构成多数派。 }
    - set: { etcd: 5, second: leader }
      say: { en: 'Three of five members form a quorum, but writes sent before a new leader is elected can still time out.', zh-CN: 5 个成员剩下 3 个，多数派还在，但新 Leader 选出前的写入仍可能超时。 }
    - set: { etcd: 5, second: follower }
challenges:
  - id: make-one-lead
    title:
      en: Get a new leader elected, and finish with all three members running
      zh-CN: 换一个成员当 Leader，并让三个成员都恢复运行
    hint:
      en: |-
        Find the current leader in the diagram. What does it keep sending that prevents the followers from starting an election?

        Switch the leader off, wait until another member is elected, then switch it back on. In a real cluster, `etcdctl move-leader` transfers leadership without stopping a member.
      zh-CN: |-
        在图里找到当前的 Leader。它一直在发送什么消息，使 Follower 不发起选举？

        关掉 Leader，等另一个成员当选后再打开。在真实集群里，可以用 `etcdctl move-leader` 转移 Leader 身份，不必停掉成员。
    solved:
      en: When the leader’s heartbeats stop, an election timer expires, and two of three votes are enough to win the new term. A restarted member always begins as a follower, even if it was the leader.
      zh-CN: Leader 的心跳中断后，最先超时的成员发起选举，获得 3 票中的 2 票就能当选。成员重启后总是从 Follower 做起，旧 Leader 也不例外。
    from: old-caught-up
    compare:
      en: Use the members’ power switches in the diagram. In the lesson, the election took about a second.
      zh-CN: 请使用图中各成员的电源开关。前面的演示中，选主用了大约 1 秒。
    goal:
      - says: { en: Another member has been elected, zh-CN: 另一个成员当选了 Leader }
        when:
          - event: { type: raft-state, role: leader, process: [etcd-1, etcd-2] }
      - says: { en: 'After that, all three members are running', zh-CN: 之后三个成员都在运行 }
        follows: true
        when:
          - etcdMembers: [3]
          - etcdLeader: true
  - id: teach
    title:
      en: Create an object while etcd-1 is down, then let etcd-1 catch up
      zh-CN: 在 etcd-1 停止期间创建对象，再让该成员追平日志
    hint:
      en: |-
        Compare the members’ logs in the diagram. How many members must store an entry to commit it, and where can a member get the entries that it missed?

        Switch etcd-1 off. Run `kubectl create configmap news`, and retry if it times out. Then switch etcd-1 back on.
      zh-CN: |-
        对比图中各成员的日志。一个条目要由几个成员保存才能提交？成员缺少的条目可以从哪里获取？

        关掉 etcd-1，执行 `kubectl create configmap news`，超时了就重试。然后重新启动 etcd-1。
    solved:
      en: Two members are a quorum, so a write can be committed without etcd-1. When etcd-1 returns, the leader finds where its log ends and sends the missing entries.
      zh-CN: 两个成员就构成多数派，所以没有 etcd-1 也能提交写入。etcd-1 恢复后，Leader 会找到它的日志末尾，补发缺少的条目。
    from: old-caught-up
    compare:
      en: All three members are running now. The object can be a ConfigMap, Secret, Deployment, Service or Namespace, with any name.
      zh-CN: 目前三个成员都在运行。对象可以是 ConfigMap、Secret、Deployment、Service 或命名空间，名称不限。
    goal:
      - says: { en: etcd-1 is down, zh-CN: etcd-1 已停止 }
        when:
          - event: { type: process, step: down, target: etcd-1 }
      - says: { en: A new object is stored, zh-CN: 写入了新对象 }
        follows: true
        when:
          - event: { type: storage, op: put, resource: '/^(configmaps|secrets|deployments|services|namespaces)$/' }
      - says: { en: etcd-1 has restarted and caught up, zh-CN: etcd-1 已恢复并追平日志 }
        follows: true
        when:
          - event: { type: process, step: up, target: etcd-1 }
          - event: { type: storage, op: put, resource: '/^(configmaps|secrets|deployments|services|namespaces)$/', process: etcd-1 }
tests:
  tries:
    - that: an election fails writes despite a majority
      set: { etcd: 5, second: leader }
      measures: { late: [1, 20] }
    - that: five members can lose two followers
      set: { etcd: 5, second: follower }
      goal: true
  # Timers drive these steps: an election timeout detects the failed leader, and a heartbeat reaches the restarted member.
  withoutCause: [elected, pre-vote, vote, new-leader]
  solutions:
    make-one-lead:
      - fault: { fault: process-down, target: etcd-3 }
      - wait: 5s
      - heal: fault-3
    teach:
      - fault: { fault: process-down, target: etcd-1 }
      - wait: 3s
      - kubectl: create configmap news
      - heal: fault-3
  attempts:
    - handsOn: follower-down
      if: its whole machine stops
      outcome: reached
      do:
        - fault: { fault: host-down, target: $follower }
    - handsOn: follower-down
      if: the leader stops
      outcome: open
      do:
        - fault: { fault: process-down, target: $leader }
    - handsOn: two-of-three
      if: it uses short names
      outcome: reached
      do:
        - kubectl: create cm first --from-literal=a=b
    - handsOn: two-of-three
      if: it only reads
      outcome: open
      do:
        - kubectl: get configmaps
    - handsOn: leader-down
      if: its whole machine stops
      outcome: reached
      do:
        - fault: { fault: host-down, target: $leader }
    - handsOn: leader-down
      if: a follower stops
      outcome: open
      do:
        - fault: { fault: process-down, target: $follower }
    - challenge: make-one-lead
      if: a follower is restarted but the old leader stays off
      outcome: open
      do:
        - fault: { fault: process-down, target: etcd-1 }
        - heal: fault-3
        - wait: 3s
        - fault: { fault: process-down, target: etcd-3 }
