# A program that polls beside one that watches; then a line is cut, and the kubelet finds out what it missed.
name: everybody-knows
title: { en: How does news travel in a cluster?, zh-CN: 集群里，消息怎么传开？ }
about:
  en: >-
    You change something, and a moment later every component that needs to know, knows. Does someone call them all, or do they keep asking? Try both, side by side. Then cut a line at the worst moment.
  zh-CN: >-
    你改一点东西，相关的组件马上就都知道了。是挨个通知的，还是它们在不停地问？把两种办法放在一起比一比，再挑个最不巧的时候切断网络。
moment: told
seed: 5
topology: { controlPlanes: 1, etcd: 3, nodes: 3 }
settle: 20s
view: row
look: [kubectl, nodes]
prepare:
  - kubectl: create deployment shop --image=nginx:1.29 --replicas=3
  - until:
      - pods: { prefix: shop-, phase: Running, ready: true, count: 3 }
  # The scheduler does not see that node-1 is cut off, and would send the replacements of its Pods right back to it.
  - kubectl: taint node node-1 elsewhere=rather:PreferNoSchedule
chapters:
  - id: ask
    title: { en: Keep asking, zh-CN: 反复问 }
    intro:
      en: Your first window asks for the Pods every two seconds.
      zh-CN: 第一个窗口每两秒查一次 Pod。
    do:
      - kubectl: watch -n 2 kubectl get pods
        background: true
    milestones:
      - id: answered
        short: { en: asks, zh-CN: 提问 }
        title: { en: One window asks for the Pods, zh-CN: 一个窗口查询 Pod }
        text:
          en: It gets the whole list.
          zh-CN: 它收到完整的列表。
        on: { type: output, stdout: /Running/ }
      - id: asks
        view: terminals
        joins: true
        short: { en: asks again, zh-CN: 反复问 }
        title: { en: One window asks every two seconds, zh-CN: 一个窗口每两秒问一次 }
        text:
          en: |-
            The same question, and the whole list as an answer, over and over. This is called **polling**. It works, and many programs do it.

            The program `watch` repeats a command and shows the result. It has nothing to do with the watch that comes next.
          zh-CN: |-
            同一个问题，一遍遍地问，每次都收到完整的列表。这叫**轮询**（polling）。办法虽笨，却能用，很多程序就是这么做的。

            这里的 `watch` 程序只是反复执行命令，和下面要讲的监听（watch）没有关系。
        look: [kubectl, kube-apiserver-1]
        proof: { kind: conversations }
        hops:
          - { type: request, from: kubectl, method: GET, resource: pods, watch: 'false' }
          - { type: response, to: kubectl, method: GET, resource: pods }
          - { type: request, from: kubectl, method: GET, resource: pods, watch: 'false' }
          - { type: response, to: kubectl, method: GET, resource: pods }
        on: { type: output, stdout: /Running/ }
        after: answered
  - id: listen
    title: { en: Ask once, zh-CN: 只问一次 }
    intro:
      en: Your second window gets the list once, and stays on the line.
      zh-CN: 第二个窗口只 list 一次，然后一直连着。
    do:
      - kubectl: kubectl get pods --watch
        background: true
    milestones:
      - id: listens
        turn:
          ask:
            en: Now list the Pods once, and keep listening for changes.
            zh-CN: 换个办法：只列一次 Pod，然后一直监听变化。
          form: copy
          goal:
            - event: { type: request, from: kubectl, resource: pods, watch: 'true' }
        short: { en: list-watch, zh-CN: list-watch }
        title: { en: 'The other lists once, then watches', zh-CN: 另一个先 list，再监听 }
        text:
          en: |-
            It got the same list, with a version number on it, the `resourceVersion`. Its second and last request says: tell me what changes after this version. That's a **watch**. Every component of the cluster works with this **list-watch**.
          zh-CN: 它收到同样的列表，上面带着版本号 `resourceVersion`。接着再发一个请求，连接不断开，专等这个版本之后的变化，这叫**监听**（watch）。两步合称 **list-watch**，所有组件都这样做。
        look: [kubectl, kube-apiserver-1]
        proof: { kind: conversations }
        hops:
          - { type: request, from: kubectl, method: GET, resource: pods, watch: 'false' }
          - { type: response, to: kubectl, method: GET, resource: pods }
          - { type: request, from: kubectl, resource: pods, watch: 'true' }
        on: { type: request, from: kubectl, resource: pods, watch: 'true' }
        after: asks
    questions:
      - id: quiet-minute
        after: listens
        ask:
          en: Nothing happens for a minute. How many requests does each window send?
          zh-CN: 一分钟内什么都没发生。两个窗口各发了几个请求？
        options:
          - id: same
            text: { en: 30 and 30, zh-CN: 30 个和 30 个 }
            right: false
            because:
              en: A watcher never has to ask again.
              zh-CN: 监听的窗口不用再问，有变化自然会收到。
          - id: one
            text: { en: 0 and 0, zh-CN: 0 个和 0 个 }
            right: false
            because:
              en: The first window can't know that nothing has changed. It has to ask to find out.
              zh-CN: 第一个窗口不知道有没有变化，不问就没法知道。
          - id: none
            text: { en: 30 and 0, zh-CN: 30 个和 0 个 }
            right: true
            because:
              en: The first window asks every two seconds. The second just waits.
              zh-CN: 第一个窗口每两秒问一次，第二个只是等着。
  - id: quiet
    title: { en: A quiet minute, zh-CN: 安静的一分钟 }
    intro:
      en: A minute passes.
      zh-CN: 过一分钟。
    button: { en: 'Wait a minute, and look at the clock', zh-CN: 等一分钟，再看看时间 }
    do:
      # A second more, so that the last minute has neither window's first request in it.
      - wait: 61s
      - kubectl: date
    milestones:
      - id: counted
        short: { en: one minute, zh-CN: 一分钟 }
        title: { en: Thirty questions for nothing, zh-CN: 白问了三十次 }
        text:
          en: |-
            With three Pods, who cares? But a large cluster has thousands of Pods, and hundreds of components that want to know about them.
          zh-CN: 只有三个 Pod 时，这不算什么。可大集群有几千个 Pod，还有几百个组件都想知道它们的变化。
        look: [kubectl, kube-apiserver-1]
        proof: { kind: conversations }
        hops:
          - { type: request, from: kubectl, method: GET, resource: pods, watch: 'false' }
          - { type: response, to: kubectl, method: GET, resource: pods }
        on: { type: output, stdout: /UTC/ }
        after: listens
  - id: news
    title: { en: Now there is news, zh-CN: 有变化了 }
    intro:
      en: Ask for a fourth copy of the shop.
      zh-CN: 把 shop 加到 4 个副本。
    do:
      - kubectl: scale deployment shop --replicas=4
    milestones:
      - id: told
        turn:
          ask:
            en: Ask for 4 copies of the Deployment `shop`.
            zh-CN: 把 Deployment `shop` 加到 4 个副本。
          form: goal
          goal:
            - event: { type: storage, op: put, resource: deployments, object: default/shop, wanted: '4' }
        short: { en: told, zh-CN: 得知 }
        title: { en: The watching window knows at once, zh-CN: 监听的窗口马上就知道了 }
        text:
          en: |-
            The new Pod is saved, and a few milliseconds later the watch brings an event: one line, not the whole list. The scheduler got it at the same moment and can pick a node right away.
          zh-CN: 新 Pod 一存进 etcd，几毫秒后监听就送来一个事件，只有一行，不是整个列表。调度器也同时收到，马上就能挑节点。
        look: [kubectl, kube-scheduler-1]
        proof: { kind: conversations }
        hops:
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: watch, event: ADDED, kind: Pod, toKind: kube-scheduler }
          - { type: watch, event: ADDED, to: kubectl }
        on: { type: output, stdout: /Pending/ }
        after: counted
      - id: late
        short: { en: late, zh-CN: 晚了 }
        title: { en: The asking window finds out later, zh-CN: 轮询的窗口晚了一步 }
        text:
          en: |-
            It had to wait for its next question, and got the whole list again for one new Pod. Should it ask more often? Then kube-apiserver would be busy answering. A watch is faster *and* cheaper.
          zh-CN: 轮询要等到下一次才发现，而且为了一个新 Pod，又收了一遍完整的列表。问得再勤些？kube-apiserver 就忙不过来了。监听又快又省。
        look: [kubectl, kube-apiserver-1]
        proof: { kind: conversations }
        hops:
          - { type: request, from: kubectl, method: GET, resource: pods, watch: 'false' }
          - { type: response, to: kubectl, method: GET, resource: pods }
        on: { type: output, stdout: /NAME/ }
        after: told
    expect:
      - event: { type: storage, resource: deployments, object: default/shop, readyReplicas: '4' }
  - id: cut
    title: { en: The line is cut, zh-CN: 网络断了 }
    intro:
      en: node-1 is cut off. Then its Pod is deleted.
      zh-CN: 先切断 node-1 的网络，再删除它上面的 Pod。
    button: { en: 'Cut node-1 off, then delete its Pod', zh-CN: 切断 node-1 的网络，再删除它的 Pod }
    do:
      - fault: { fault: partition, target: node-1 }
        as: cut
      - kubectl: delete pod -l app=shop --field-selector=spec.nodeName=node-1 --wait=false
    milestones:
      - id: deleted
        view: architecture
        short: { en: deleted, zh-CN: 删除 }
        title: { en: The Pod on node-1 has to go, zh-CN: node-1 上的 Pod 要删除 }
        text:
          en: The Pod on node-1 has to go
          zh-CN: node-1 上的 Pod 要删除
        on: { type: request, from: kubectl, method: DELETE, resource: pods }
        after: late
      - id: missed
        joins: true
        short: { en: missed, zh-CN: 错过 }
        title: { en: node-1 misses the news, zh-CN: node-1 没收到通知 }
        text:
          en: |-
            After the cut, you deleted the Pod on node-1. It should stop, and its replacement already runs elsewhere. Everybody knows, except the machine that has to act: node-1. So the old container keeps running.

            The scheduler can't know yet that node-1 is cut off. It might have sent the replacement right back there, to wait. Here, a mark on node-1 kept it away: a **taint**, which a later lesson explains.
          zh-CN: |-
            断网之后，你删除了 node-1 上的 Pod。新 Pod 已经在别的节点运行，旧的该停了。别的组件都收到了通知，只有该动手的 node-1 没收到。所以旧容器还在运行。

            调度器这时还不知道 node-1 断了网，本来也可能把替补又派到那里，一直等着。这里事先给 node-1 打了“尽量别来”的标记，才避开了它。这种标记叫**污点**，后面的课会讲。
        look: [kube-apiserver-1, nodes]
        hops:
          - { type: request, from: kubectl, method: DELETE, resource: pods }
          - { type: watch, event: MODIFIED, resource: pods, to: node-1/kubelet }
          - { type: request, fromKind: kube-controller-manager, method: POST, resource: pods, subresource: '' }
          - { type: runtime, step: container-started }
        on: { type: storage, op: put, resource: deployments, object: default/shop, readyReplicas: '4' }
        after: deleted
    expect:
      - pods: { prefix: shop-, ready: true, deleting: false, count: 4 }
  - id: silence
    title: { en: A silent line, zh-CN: 连接没有动静 }
    intro:
      en: Wait until the kubelet notices.
      zh-CN: 等 kubelet 发现断线。
    do:
      - until:
          - milestone: asks-anew
    milestones:
      - id: asks-anew
        short: { en: asks anew, zh-CN: 重新连接 }
        title: { en: 'After 45 seconds, the kubelet hangs up', zh-CN: 45 秒后，kubelet 放弃旧连接 }
        text:
          en: |-
            A quiet watch and a dead line look the same, so the kubelet tests the line from time to time. After 45 seconds without a reply, it drops the line and tries to list again. It can't get through yet.
          zh-CN: 一直没有消息，可能是没变化，也可能是断了线，所以 kubelet 会定时检查连接。45 秒没有响应，它就放弃旧连接，重新 list。可现在还连不上。
        look: [node-1, kube-apiserver-1]
        on: { type: request, from: node-1/kubelet, resource: pods, watch: 'false' }
        after: missed
    questions:
      - id: cut-off
        after: asks-anew
        ask:
          en: You reconnect node-1. It has missed the news. What happens to the old container?
          zh-CN: 恢复 node-1 的网络。那条通知它没收到，旧容器会怎样？
        options:
          - id: for-ever
            text: { en: It keeps running, zh-CN: 一直运行 }
            right: false
            because:
              en: The news was lost, but the record wasn't.
              zh-CN: 通知丢了，记录还在。
          - id: asks
            text: { en: The kubelet stops it, zh-CN: kubelet 停掉它 }
            right: true
            because:
              en: The deletion is still on record, so the kubelet found out.
              zh-CN: 记录里标着要删除，kubelet 一查就知道了。
          - id: repeats
            text: { en: You have to delete it again, zh-CN: 得再删一次 }
            right: false
            because:
              en: Your deletion was saved the first time. The kubelet only had to ask for it.
              zh-CN: 第一次删除就已经存进了记录，kubelet 来问就能知道。
  - id: mended
    title: { en: The line is back, zh-CN: 网络恢复 }
    intro:
      en: node-1 is connected again.
      zh-CN: node-1 的网络恢复了。
    do:
      - heal: cut
    milestones:
      - id: stopped
        short: { en: stops, zh-CN: 停掉 }
        title: { en: The kubelet stops the container, zh-CN: kubelet 停掉容器 }
        text:
          en: The kubelet stops the container.
          zh-CN: kubelet 停掉容器。
        on: { type: runtime, step: [container-killed, container-exited], process: node-1/containerd, pod: '/^default\/shop-/' }
        after: asks-anew
      - id: caught-up
        joins: true
        short: { en: catches up, zh-CN: 补上 }
        title: { en: The kubelet catches up, zh-CN: kubelet 补上了错过的变化 }
        text:
          en: |-
            It lists the Pods of node-1 again, and watches from the new `resourceVersion`. One Pod has to go, so the kubelet stops the container. kube-apiserver never had to keep track of what node-1 missed.

            When a watch ends in the normal way, there's no need for the list: the component names the last `resourceVersion` it saw, and gets every change since then. If that version is too old, the answer is `410 Gone`, and it lists after all.
          zh-CN: |-
            它重新 list 了 node-1 上的 Pod，再从新的 `resourceVersion` 开始监听。有一个 Pod 要删除，于是它停掉容器。kube-apiserver 不用记着 node-1 错过了什么。

            监听如果是正常结束的，就不用重新 list：组件报出最后见到的 `resourceVersion`，就能收到之后的所有变化。版本太旧时，会返回 `410 Gone`，这才要重新 list。
        look: [kube-apiserver-1, node-1]
        hops:
          - { type: response, to: node-1/kubelet, method: GET, resource: pods }
          - { type: runtime, step: [container-killed, container-exited] }
          - { type: watch, event: DELETED, to: kubectl }
        on: { type: watch, event: DELETED, to: kubectl }
        after: stopped
    expect:
      - pods: { prefix: shop-, ready: true, count: 4 }
      - pods: { prefix: shop-, deleting: true, count: 0 }
recap:
  - lead: { en: 1 list, zh-CN: 1 次 list }
    text:
      en: A component lists once. After that, a watch brings only what changes. That's **list-watch**.
      zh-CN: 组件只 list 一次，之后由监听送来变化。这就是 **list-watch**。
  - lead: { en: 30 to 0, zh-CN: 30 比 0 }
    text:
      en: That many requests in a quiet minute. Polling asks even when nothing happens.
      zh-CN: 安静的一分钟里，两边各发了这么多请求。什么都没发生时，轮询最浪费。
  - lead: { en: 45 s, zh-CN: 45 秒 }
    text:
      en: If its checks get no reply for that long, a component drops the line, reads the list again, and is up to date.
      zh-CN: 这么久连检查都没有响应，组件就放弃旧连接，再 list 一遍，就又是最新的了。
experiment:
  question: { en: How often should you ask?, zh-CN: 多久问一次才合适？ }
  story:
    en: Your program wants to know of each new Pod within a second. But kube-apiserver has other clients, so it may send only ten requests.
    zh-CN: 你的程序要在 1 秒之内知道有新 Pod。可 kube-apiserver 还有别的客户端，所以最多只能发 10 个请求。
  lesson:
    en: Polling is either late or wasteful. A watch lists once, and then kube-apiserver sends each change as it happens.
    zh-CN: 轮询不是太慢，就是太费。watch 先 list 一次，之后一有变化，kube-apiserver 就推送过来。
  reached: { en: 'One list and one watch, and the news came after {delay} ms.', zh-CN: '一次 list，一次 watch，{delay} 毫秒就收到了通知。' }
  knobs:
    - { name: ask, values: [20s, 10s, 5s, 2s, 1s, watch], start: 10s }
  yaml: |
    ask:
    watch -n SECONDS kubectl get pods # 20s, 10s, 5s, 2s, 1s
    kubectl get pods --watch # watch
  topology: { etcd: 1, nodes: 1 }
  prepare:
    - kubectl: run old --image=nginx:1.29
    - until: [{ pods: { prefix: old, ready: true } }]
  do:
    - { when: { ask: 20s }, do: [{ shell: watch -n 20 kubectl get pods, background: true }] }
    - { when: { ask: 10s }, do: [{ shell: watch -n 10 kubectl get pods, background: true }] }
    - { when: { ask: 5s }, do: [{ shell: watch -n 5 kubectl get pods, background: true }] }
    - { when: { ask: 2s }, do: [{ shell: watch -n 2 kubectl get pods, background: true }] }
    - { when: { ask: 1s }, do: [{ shell: watch -n 1 kubectl get pods, background: true }] }
    - { when: { ask: watch }, do: [{ shell: kubectl get pods --watch, background: true }] }
    - wait: 20.6s
    - mark: { en: a new Pod, zh-CN: 新 Pod }
    - kubectl: run news --image=nginx:1.29
    - wait: 24.4s
  milestones:
    - { id: saved, on: { type: storage, resource: pods, object: default/news } }
    - { id: known, after: saved, on: { type: output, stdout: '/news  /' } }
  requests:
    title: { en: Requests, zh-CN: 请求 }
    on: { type: request, from: kubectl, method: GET, resource: pods }
  lanes:
    - pods: news
    - name: { en: Your program, zh-CN: 你的程序 }
      spans:
        - { to: saved, state: ready, label: { en: up to date, zh-CN: 是最新的 } }
        - { from: saved, to: known, state: failed, label: { en: doesn’t know, zh-CN: 还不知道 } }
        - { from: known, state: ready, label: { en: knows, zh-CN: 知道了 } }
  rows: 2
  measures:
    delay:
      from: saved
      to: known
      in: ms
      atMost: 1000
      unit: { en: ms late, zh-CN: 毫秒后才知道 }
      missed: { en: 'The Pod came just after a request, and your program asks only every {ask}.', zh-CN: '刚问完，新 Pod 就来了，而你的程序每 {ask} 才问一次。' }
    requests:
      count: requests
      atMost: 10
      unit: { en: requests, zh-CN: 个请求 }
      missed: { en: 'That’s quick, but it took {requests} requests to learn of one Pod.', zh-CN: '快是快，可为了 1 个 Pod，发了 {requests} 个请求。' }
  tour:
    - set: { ask: 10s }
    - set: { ask: 1s }
    - set: { ask: watch }
challenges:
  - id: deaf
    title:
      en: Let node-2 miss the deletion of a Pod, and find out in the end
      zh-CN: 让 node-2 错过一个 Pod 的删除，最后再补上
    hint:
      en: 'Right-click node-2: its menu cuts the network, and restores it. In between, delete a Pod that runs there.'
      zh-CN: 右键点击 node-2：菜单里可以切断它的网络，也可以恢复。中间删掉那里的一个 Pod。
    from: caught-up
    compare:
      en: In the lesson, it was node-1.
      zh-CN: 这一课里是 node-1。
    goal:
      - says: { en: node-2 gets no news, zh-CN: node-2 收不到通知 }
        when:
          - event: { type: fault, step: injected, target: '/^node-2/' }
      - says: { en: One of its Pods is deleted, zh-CN: 删除了它的一个 Pod }
        follows: true
        when:
          - event: { type: storage, resource: pods, node: node-2, deleting: 'true' }
      - says: { en: 'After that, node-2 is connected again', zh-CN: 之后，node-2 的网络恢复了 }
        follows: true
        when:
          - event: { type: fault, step: healed, target: '/^node-2/' }
      - says: { en: The kubelet stopped the container, zh-CN: kubelet 停掉了容器 }
        follows: true
        when:
          - event: { type: runtime, step: [container-killed, container-exited], process: node-2/containerd }
  - id: slower
    title:
      en: Close the shop, and see the news of each Pod that goes
      zh-CN: 让小店关门，监听每个 Pod 的删除
    hint:
      en: The lesson's `kubectl get pods --watch` still runs. If you ended it, start it again. `kubectl scale` to 0 gives it something to show.
      zh-CN: 课上的 `kubectl get pods --watch` 还在终端里运行；按过 Ctrl+C，就再执行一次。用 `kubectl scale` 缩到 0，就有通知可看了。
    from: caught-up
    compare:
      en: In the lesson, a Pod was added.
      zh-CN: 这一课里，是多了一个 Pod。
    goal:
      - says: { en: A watch of yours saw a Pod go, zh-CN: 你的监听收到了删除 Pod 的通知 }
        when:
          - event: { type: watch, event: DELETED, to: kubectl }
      - says: { en: No Pod of the shop is left, zh-CN: shop 一个 Pod 都不剩 }
        when:
          - pods: { prefix: shop-, count: 0 }
tests:
  tries:
    - that: polling that is quick enough is wasteful
      set: { ask: 1s }
      measures: { delay: [0, 1000], requests: [40, 46] }
    - that: a watch is quick and cheap
      set: { ask: watch }
      goal: true
  solutions:
    deaf:
      - fault: { fault: partition, target: node-2 }
      - kubectl: delete pod -l app=shop --wait=false
      - wait: 10s
      - heal: fault-2
    slower:
      - kubectl: scale deployment shop --replicas=0
  attempts:
    - challenge: deaf
      if: the node is back before the deletion
      outcome: open
      do:
        - fault: { fault: partition, target: node-2 }
        - heal: fault-2
        - kubectl: delete pod -l app=shop
    - challenge: slower
      if: no watch runs
      outcome: open
      do:
        - kubectl: "\x03" # Ctrl+C
        - kubectl: scale deployment shop --replicas=0
    - turn: listens
      if: it uses short names
      outcome: reached
      do:
        - kubectl: get po -w
    - turn: listens
      if: it only lists
      outcome: open
      do:
        - kubectl: get pods
    - turn: told
      if: it uses short names
      outcome: reached
      do:
        - kubectl: scale deploy/shop --replicas 4
    - turn: told
      if: it has another number
      outcome: open
      do:
        - kubectl: scale deployment shop --replicas=5
