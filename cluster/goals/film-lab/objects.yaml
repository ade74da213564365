apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: spare-time }
value: 100
description: For work that can be interrupted.
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: overnight }
value: 300
preemptionPolicy: Never
description: For batch work.
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: box-office }
value: 500
description: For selling tickets.
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: { name: gpu.film-lab.example }
spec:
  selectors:
    - cel: { expression: "device.driver == 'gpu.film-lab.example'" }
---
# An allocator may search from either end. In this order, it never finds a linked pair or the small
# GPU by accident.
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: { name: film-lab }
spec:
  driver: gpu.film-lab.example
  pool: { name: film-lab, generation: 1, resourceSliceCount: 1 }
  nodeName: node-2
  devices:
    - { name: gpu-0, attributes: { link: { string: a } }, capacity: { memory: { value: 80Gi } } }
    - { name: gpu-1, attributes: { link: { string: b } }, capacity: { memory: { value: 80Gi } } }
    - { name: gpu-2, attributes: { link: { string: c } }, capacity: { memory: { value: 16Gi } } }
    - { name: gpu-3, attributes: { link: { string: a } }, capacity: { memory: { value: 80Gi } } }
    - { name: gpu-4, attributes: { link: { string: b } }, capacity: { memory: { value: 80Gi } } }
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: { name: render }
spec:
  spec:
    devices:
      requests:
        - name: gpus
          exactly:
            deviceClassName: gpu.film-lab.example
            count: 2
            selectors:
              - cel:
                  expression: device.capacity['gpu.film-lab.example'].memory.compareTo(quantity('40Gi')) >= 0
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: previews }
spec:
  replicas: 4
  selector: { matchLabels: { app: previews } }
  template:
    metadata: { labels: { app: previews } }
    spec:
      priorityClassName: spare-time
      nodeSelector: { kubernetes.io/hostname: node-2 }
      terminationGracePeriodSeconds: 1
      containers:
        - name: previews
          image: pause
          resources: { requests: { cpu: 1 } }
---
# A Job's template is immutable, so the learner edits this one, and each test copies it.
apiVersion: batch/v1
kind: CronJob
metadata: { name: render }
spec:
  schedule: 0 2 * * *
  suspend: true
  jobTemplate:
    spec:
      completionMode: Indexed
      completions: 6
      parallelism: 2
      backoffLimit: 0
      template:
        spec:
          priorityClassName: overnight
          nodeSelector: { kubernetes.io/hostname: node-2 }
          restartPolicy: Never
          terminationGracePeriodSeconds: 1
          resourceClaims: [{ name: gpus, resourceClaimTemplateName: render }]
          containers:
            - name: renderer
              image: busybox
              command: [sh, -c, $(RENDERER)]
              envFrom: [{ configMapRef: { name: renderer } }]
              resources: { requests: { cpu: 1 }, claims: [{ name: gpus }] }
